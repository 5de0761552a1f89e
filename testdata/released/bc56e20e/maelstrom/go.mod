module example.com/glomers

go 1.26
