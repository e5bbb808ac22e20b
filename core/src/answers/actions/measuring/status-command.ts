/** Writes the shell command that saves the load of a MySQL or MariaDB. */

import { tr } from '../../../base/messages/message';
import { saveInOneCommand } from '../save-output';

export const statusFile = 'status.txt';

/** The import from Prometheus also takes five minutes as the length of a peak. */
const waitSeconds = 300;

/** Saves two outputs. One connection takes both, so they are from one server even behind a load balancer. */
export const statusCommand = saveInOneCommand(
  statusFile,
  [`mysql -Be 'SHOW GLOBAL STATUS; DO SLEEP(${waitSeconds}); SHOW GLOBAL STATUS'`],
  '^Uptime',
);

export const statusAdvice = tr(
  'Measure the load on MySQL’s primary in the busiest hour. The command takes {minutes} minutes.',
  { minutes: waitSeconds / 60 },
);
