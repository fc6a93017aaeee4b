import type { Migrations } from '@synod/postgres-schema'

/**
 * The migrations create all tables except `slots_<number>` and `kept_<number>` (piece-tables.ts). Tables whose rows are
 * updated all the time keep free space in their pages (`fillfactor`), so that an updated row can stay in its page and
 * no index has to change. `fence` has one row, which records the boot that owns the store. Every write to the store
 * also updates this row. If another boot owns the store, the write has no effect. `genesis` has at most one row. Later
 * builds add their migrations at the end.
 */
export const migrations: Migrations = {
  '0001_log': `
    create table fence (
      id boolean primary key default true check (id),
      boot bigint not null, write_sequence bigint not null, row_counts text) with (fillfactor = 20);
    insert into fence (boot, write_sequence) values (0, 0);
    create table genesis (
      id boolean primary key default true check (id),
      record text not null, checksum integer not null);
    create table meta (
      epoch bigint not null, key text collate "C" not null, value bytea not null, checksum integer not null,
      primary key (epoch, key)) with (fillfactor = 50);
    create table epochs (
      epoch bigint primary key, decided_through bigint not null) with (fillfactor = 20);
    create table pieces (
      epoch bigint not null, from_index bigint not null, slots bigint, kept bigint, kept_bytes bigint not null default 0,
      primary key (epoch, from_index));
    create sequence piece_numbers`,
}
