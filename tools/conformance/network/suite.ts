/** The model of the network against a real cluster with delayed links. `measurements/README.md` describes the runs. */

import type { Suite } from '../suite';
import { trafficResults } from './traffic';
import { waitResults } from './waits';

export const network: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run: (files) =>
    files.flatMap(({ path, text }) =>
      path.endsWith('waits.json')
        ? waitResults(text)
        : path.endsWith('traffic.json')
          ? trafficResults(text)
          : [],
    ),
};
