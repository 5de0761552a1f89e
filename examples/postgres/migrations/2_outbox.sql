-- The events that the worker has yet to publish.
create table outbox (
    id      bigserial primary key,
    key     text not null,
    payload text not null
);
