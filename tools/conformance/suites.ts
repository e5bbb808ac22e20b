import { applications } from './applications';
import { cache } from './cache';
import { cluster } from './cluster';
import { corpus } from './corpus';
import { disks } from './disks';
import { lsm } from './lsm';
import { memory } from './memory';
import { network } from './network/suite';
import { operator } from './operator';
import { pd } from './pd';
import { pdHttp } from './pd-http';
import { pdStates } from './pd-states';
import { pdVerdicts } from './pd-verdicts';
import { pods } from './pods';
import { published } from './published';
import { raftConfchange } from './raft/confchange';
import { raftInteraction } from './raft/interaction';
import { raftQuorum } from './raft/quorum';
import { raftTables } from './raft/tables/suite';
import { rows } from './rows';
import { serverMemory } from './server-memory';
import type { Suite } from './suite';
import { tidb } from './tidb';
import { tiflash } from './tiflash';
import { tikvConfig } from './tikv-config';
import { tikvFailover } from './tikv-failover';
import { tiup } from './tiup';

/** Every suite by the name that `npm run conformance -- SUITE DIR` calls it. */
export const suites: ReadonlyMap<string, Suite> = new Map([
  ['pd', pd],
  ['pd-http', pdHttp],
  ['pd-states', pdStates],
  ['pd-verdicts', pdVerdicts],
  ['tikv-config', tikvConfig],
  ['pods', pods],
  ['tidb', tidb],
  ['cluster', cluster],
  ['tiup', tiup],
  ['operator', operator],
  ['corpus', corpus],
  ['raft-interaction', raftInteraction],
  ['raft-quorum', raftQuorum],
  ['raft-confchange', raftConfchange],
  ['raft-tables', raftTables],
  ['tikv-failover', tikvFailover],
  ['published', published],
  ['lsm', lsm],
  ['memory', memory],
  ['server-memory', serverMemory],
  ['cache', cache],
  ['disks', disks],
  ['rows', rows],
  ['tiflash', tiflash],
  ['applications', applications],
  ['network', network],
]);
