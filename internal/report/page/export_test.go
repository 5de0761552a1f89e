package page

var FindBug = Page.findBug
