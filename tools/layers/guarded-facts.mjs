/**
 * Fails if code reads a fact that only one folder of the core may calculate from. Such code would decide the question on
 * its own. The imports cannot show this, because these facts are fields of every description.
 */

import { readdirSync, readFileSync } from 'node:fs';

/** The paths in `allowed` are below `core/src`. */
const guards = [
  // PD's limit on a disk, and TiKV's reserve.
  {
    instead: 'diskFills or diskLimitsOf of core/src/model/disks',
    reads:
      /\b(?:schedule|replication)\.lowSpaceRatio\b|\blowSpaceRatio\b[^\n]*\} = [\w.]*\b(?:schedule|replication)\b|\bisLowSpace\(|\breserveBytesOn\(/,
    // These read or pass on the settings, or play PD's own decisions.
    allowed: [
      'model/disks/',
      'engines/',
      'input/',
      'simulator/',
      'model/description/settings/',
      'model/sizing/inputs.ts',
      'model/sizing/reserve.ts',
    ],
  },
  // The plan's round trips and links. `network.bandwidth` is a fact of one machine, and free to read.
  {
    instead: 'the links of core/src/model/network',
    reads:
      /\b\w*[pP]lan\??\.network\b(?!\??\.(?:bandwidth|links\.length)\b)|\bnetwork\b[^\n=]*\}(?:: Plan\b| = [\w.]*[pP]lan\b)/,
    // These read, edit or repeat what is written, or ask only whether it is there.
    allowed: [
      'model/network/',
      'input/',
      'answers/conditions/busy-link.ts',
      'generate/design/sites/links.ts',
      'rules/plan/idle-link.ts',
      'workspace/rename/site-names.ts',
    ],
  },
];

const root = new URL('../../core/src/', import.meta.url);
const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.ts'))
  .map((path) => ({ path, lines: readFileSync(new URL(path, root), 'utf8').split('\n') }));

for (const { instead, reads, allowed } of guards) {
  const offences = files
    .filter(({ path }) => !allowed.some((start) => path.startsWith(start)))
    .flatMap(({ path, lines }) =>
      lines.flatMap((line, index) =>
        reads.test(line) ? `core/src/${path}:${index + 1}: ${line.trim()}` : [],
      ),
    );
  if (offences.length === 0) continue;
  console.error(`Ask ${instead} instead:\n${offences.join('\n')}`);
  process.exitCode = 1;
}
