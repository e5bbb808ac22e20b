/** The model of the network against a real cluster with delayed or cut links. `measurements/README.md` describes the runs. */

import type { Suite } from '../suite';
import { failureResults } from './failures';
import { trafficResults } from './traffic';
import { waitResults } from './waits';

const resultsByFile = [
  ['waits.json', waitResults],
  ['traffic.json', trafficResults],
  ['failures.json', failureResults],
] as const;

export const network: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run: (files) =>
    files.flatMap(({ path, text }) => resultsByFile.find(([name]) => path.endsWith(name))?.[1](text) ?? []),
};
