/**
 * Settings for the database of one node. The first ones make sure that acknowledged writes are on disk. The memory
 * settings are low, because several nodes share a development machine. Postgres' own replication is turned off, because
 * Synod replaces it.
 */
export const postgresSettings: Readonly<Record<string, string>> = {
  fsync: 'on',
  synchronous_commit: 'on',
  full_page_writes: 'on',
  ...(process.platform === 'darwin' && { wal_sync_method: 'fsync_writethrough' }), // the default leaves writes in the drive's cache
  listen_addresses: '127.0.0.1',
  unix_socket_directories: '', // no Unix socket: its path is limited to 107 bytes, and loopback is enough
  shared_buffers: '128MB',
  wal_buffers: '16MB',
  wal_init_zero: 'off', // filling a new file of the WAL with zeros would hold up the journal, which is on the same disk
  max_wal_size: '2GB',
  min_wal_size: '256MB',
  checkpoint_timeout: '15min',
  max_connections: '50',
  jit: 'off',
  wal_level: 'minimal',
  max_wal_senders: '0',
  max_parallel_workers_per_gather: '0', // parallel workers need /dev/shm, which is small in containers
  timezone: 'GMT', // the only time zone that needs no file
  log_timezone: 'GMT',
  log_line_prefix: '%m [%p] ',
}
