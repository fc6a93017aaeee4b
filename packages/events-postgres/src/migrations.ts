import type { Migrations } from '@synod/postgres-schema'

/**
 * The schema of the read side. Outside a restoration, only the tables `mark` and `cells` are ever updated. They leave
 * room in each page (`fillfactor`), so that an updated row can stay in its page and no index has to change. Names are
 * stored as bytes, so that any name can be stored, even one with a NUL character, and nothing depends on a collation.
 * The columns are ordered to avoid alignment padding. The column `slots.index` consists mostly of random ids, so
 * Postgres is told not to compress it (storage `external`). The table `restoration` has one row from the start of a
 * restoration until the restored read side is opened. row-counts.ts explains the last columns of `mark`.
 */
export const migrations: Migrations = {
  '0001_events': `
    create table mark (
      id boolean primary key default true check (id),
      boot bigint not null, slot bigint not null, position bigint not null, streams bigint not null,
      settings text, node text,
      keys_base bigint, postings_base bigint, cells_base bigint, keys_added bigint not null default 0,
      postings_added bigint not null default 0, cells_added bigint not null default 0, suspect text) with (fillfactor = 20);
    insert into mark (boot, slot, position, streams) values (0, 0, 0, 0);
    create table streams (number integer primary key, name bytea not null unique);
    create table runs (
      stream integer not null, count integer not null, revision bigint not null, places bytea not null,
      primary key (stream, revision)) with (toast_tuple_target = 8160);
    create table slots (
      slot bigint primary key, first_position bigint not null unique, count integer not null, index bytea not null)
      with (toast_tuple_target = 8160);
    create table postings (
      last bigint not null, first bigint not null, count integer not null, term bytea not null, positions bytea not null,
      primary key (term, last)) with (toast_tuple_target = 8160);
    alter table runs alter column places set storage main;
    alter table slots alter column index set storage external;
    alter table postings alter column positions set storage main;
    create table cells (key bytea primary key, value bytea not null) with (fillfactor = 50);
    create table keys (
      sequence bigint primary key, principal bytea not null, key bytea not null, digest bytea not null, answer bytea not null);
    create table restoration (
      id boolean primary key default true check (id), name text not null, pages integer not null, is_finished boolean not null)`,
}
