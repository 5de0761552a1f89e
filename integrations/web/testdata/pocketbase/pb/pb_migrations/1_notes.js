migrate(app => {
	app.save(new Collection({name: "notes", type: "base", fields: [{name: "title", type: "text"}]}))
	const superusers = app.findCollectionByNameOrId("_superusers")
	app.save(new Record(superusers, {email: "admin@example.com", password: "a long secret"}))
})
