migrate(app => {
	app.save(new Collection({
		name: "notes",
		type: "base",
		fields: [{name: "title", type: "text", required: true}],
		indexes: ["CREATE UNIQUE INDEX titles ON notes (title)"],
	}))
	const settings = app.settings()
	settings.batch.enabled = true
	app.save(settings)
	const superusers = app.findCollectionByNameOrId("_superusers")
	app.save(new Record(superusers, {email: "admin@example.com", password: "a long secret"}))
})
