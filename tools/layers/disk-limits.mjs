/**
 * Fails if code outside `core/src/model/disks` reads PD's limit on a disk or TiKV's reserve. Such code would decide on its
 * own when a disk is too full. The imports cannot show this, because the limit is a field of every description.
 */

import { readdirSync, readFileSync } from 'node:fs';

const reads =
  /\b(?:schedule|replication)\.lowSpaceRatio\b|\blowSpaceRatio\b[^\n]*\} = [\w.]*\b(?:schedule|replication)\b|\bisLowSpace\(|\breserveBytesOn\(/;

/** These read or pass on the settings, or play PD's own decisions. */
const allowed = [
  'model/disks/',
  'engines/',
  'input/',
  'simulator/',
  'model/description/settings/',
  'model/sizing/inputs.ts',
  'model/sizing/reserve.ts',
];

const root = new URL('../../core/src/', import.meta.url);
const offences = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.ts') && !allowed.some((start) => path.startsWith(start)))
  .flatMap((path) =>
    readFileSync(new URL(path, root), 'utf8')
      .split('\n')
      .flatMap((line, index) => (reads.test(line) ? `core/src/${path}:${index + 1}: ${line.trim()}` : [])),
  );

if (offences.length > 0) {
  console.error(`Ask diskFills or diskLimitsOf of core/src/model/disks instead:\n${offences.join('\n')}`);
  process.exitCode = 1;
}
