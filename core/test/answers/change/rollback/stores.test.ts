import { adding, base, table } from '../table';

const flash = (server: string) => adding('tiflash_servers', server, kept);
const kept = adding('tiflash_servers', '{ host: 10.0.7.1 }');

table('the rollback of a scale-in finds a store by the address that PD has', [
  ['TiFlash', flash('{ host: 10.0.7.2 }'), kept, ['-N 10.0.7.2:9000', 'rollback: ', '10.0.7.2:3930']],
  [
    'TiFlash with its own port',
    flash('{ host: 10.0.7.2, flash_service_port: 3940 }'),
    kept,
    ['rollback: ', '10.0.7.2:3940'],
  ],
  [
    'TiKV behind another address',
    adding(
      'tikv_servers',
      '{ host: 10.0.1.9, advertise_addr: "kv9.example:20160", config: { server.labels: { zone: z1, host: h9 } } }',
    ),
    base,
    ['-N 10.0.1.9:20160', 'rollback: ', 'kv9.example:20160'],
  ],
]);
