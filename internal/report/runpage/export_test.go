package runpage

var FindBug = Page.findBug
