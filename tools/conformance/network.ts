/** The model of the network against a real cluster with delayed links. `measurements/README.md` describes the runs. */

import { waitResults } from './network-waits';
import type { Suite } from './suite';

export const network: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run: (files) => files.flatMap(({ path, text }) => (path.endsWith('waits.json') ? waitResults(text) : [])),
};
