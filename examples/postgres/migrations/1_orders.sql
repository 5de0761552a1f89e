create table items (
    name  text primary key,
    stock int not null check (stock >= 0)
);

create table orders (
    id       bigserial primary key,
    ref      text not null, -- chosen by the customer
    item     text not null references items,
    quantity int not null check (quantity > 0)
);

-- The idempotency keys of the requests that have been carried out.
create table requests (key text primary key);
