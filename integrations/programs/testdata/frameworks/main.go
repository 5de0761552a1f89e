// Frameworks serves HTTP with the framework that its argument names, and the middleware with which that recovers panics.
package main

import (
	"log"
	"net/http"
	"os"

	"github.com/gin-gonic/gin"
	"github.com/go-chi/chi/v5"
	chimiddleware "github.com/go-chi/chi/v5/middleware"
	"github.com/gofiber/fiber/v2"
	fiberrecover "github.com/gofiber/fiber/v2/middleware/recover"
	"github.com/labstack/echo/v4"
	echomiddleware "github.com/labstack/echo/v4/middleware"
)

// handle panics for the path /panic. Otherwise it returns what encoding/json refuses with a panic of its own.
func handle(path string) any {
	if path == "/panic" {
		panic("out of order")
	}
	return func() {}
}

func main() {
	switch os.Args[1] {
	case "gin":
		router := gin.Default()
		router.GET("/:path", func(c *gin.Context) { c.JSON(http.StatusOK, handle(c.Request.URL.Path)) })
		log.Fatal(router.Run(":80"))
	case "echo":
		router := echo.New()
		router.Use(echomiddleware.Recover())
		router.GET("/:path", func(c echo.Context) error { return c.JSON(http.StatusOK, handle(c.Request().URL.Path)) })
		log.Fatal(router.Start(":80"))
	case "chi":
		router := chi.NewRouter()
		router.Use(chimiddleware.Recoverer)
		router.Get("/{path}", func(_ http.ResponseWriter, r *http.Request) { handle(r.URL.Path) })
		log.Fatal(http.ListenAndServe(":80", router))
	case "fiber":
		app := fiber.New()
		app.Use(fiberrecover.New())
		app.Get("/:path", func(c *fiber.Ctx) error { return c.JSON(handle(c.Path())) })
		log.Fatal(app.Listen(":80"))
	}
}
