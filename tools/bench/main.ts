/**
 * `npm run bench [-- word…]`: figures, never assertions. With words, only the measurements whose name has one
 * of them. The cases that other servers were measured with are taken from `$CASES`, where they are at hand.
 * With `BASE=folder`, `start`, `check`, `key`, `full`, `verdict`, `why` and `disks` also measure that built checkout and print the ratios.
 */

import { measureAssist } from './assist';
import { compareBuilds } from './builds';
import { measureBusy } from './busy';
import { measureChange } from './change';
import { measureCheck } from './check';
import { measureClicks, measureLinkClicks } from './clicks';
import { measureDesign } from './design';
import { measureEditHint } from './edit-hint';
import { measureExactness } from './exactness';
import { type Figure, print } from './figures';
import { caseFiles, ownFiles } from './files';
import { measureFirstFrame } from './first-frame';
import { measureFolder, measureNodes, measureTree } from './folder';
import { measureHistoryImport } from './import/history';
import { measureLiveImport } from './import/live';
import { measureSamples, measureSchemaImport } from './import/schema';
import { measureInputs } from './inputs';
import {
  measureAnswers,
  measureBareLenses,
  measureKeys,
  measureNewLenses,
  measureOpen,
  measureStart,
} from './language-server';
import { measureMaintenance } from './maintenance';
import { measureNetwork } from './network';
import { measureOverview } from './overview/measure';
import { measurePlacement } from './placement';
import { measurePurchasePlan } from './purchase-plan/measure';
import { measureRaft } from './raft';
import { measureReshape } from './reshape';
import { measureRival } from './rival/rival';
import { measureReturns, measureScenarios, measureWarmFailures, measureZoneFailure } from './simulation';
import { measureLenses } from './sizing';
import { measureSliders } from './sliders';
import { measureSteady } from './steady';
import { measureMatrix, measurePolicies, measureYear } from './survival';
import { measureUnequalDisks } from './unequal-disks/measure';
import { measureNearlyFull } from './unequal-disks/typing';
import { measureVerdictLens } from './unequal-disks/verdict';
import { measureWhy } from './why';
import { measureWrites } from './writes';

interface Measurement {
  readonly name: string;
  readonly run: () => Promise<Figure[]>;
}

async function main(words: readonly string[]): Promise<void> {
  const files = [ownFiles, ...(process.env.CASES === undefined ? [] : caseFiles(process.env.CASES))];
  const measurements: Measurement[] = [
    ...files.map((set) => ({
      name: `start ${set.name}`,
      run: () => compareBuilds((build) => measureStart(set, build)),
    })),
    ...files.map((set) => ({
      name: `check ${set.name}`,
      run: () => compareBuilds(async (build) => measureCheck(set, build)),
    })),
    ...files.map((set) => ({ name: `open ${set.name}`, run: () => measureOpen(set) })),
    ...files.map((set) => ({
      name: `key ${set.name}`,
      run: () => compareBuilds((build) => measureKeys(set, build)),
    })),
    ...files.map((set) => ({ name: `answer ${set.name}`, run: () => measureAnswers(set) })),
    ...files.map((set) => ({ name: `assist ${set.name}`, run: () => measureAssist(set) })),
    { name: 'resized', run: () => measureNewLenses(ownFiles, false) },
    { name: 'resized refreshed', run: () => measureNewLenses(ownFiles, true) },
    { name: 'full', run: () => compareBuilds(measureNearlyFull) },
    { name: 'verdict', run: () => compareBuilds(measureVerdictLens) },
    { name: 'bare', run: () => measureBareLenses(ownFiles, false) },
    { name: 'bare refreshed', run: () => measureBareLenses(ownFiles, true) },
    { name: 'rival key open', run: () => measureRival(ownFiles) },
    { name: 'hint', run: measureEditHint },
    { name: 'busy', run: measureBusy },
    { name: 'folder', run: measureFolder },
    { name: 'overview', run: async () => measureOverview() },
    { name: 'nodes', run: measureNodes },
    { name: 'tree', run: measureTree },
    { name: 'policies', run: async () => measurePolicies() },
    { name: 'matrix', run: async () => measureMatrix() },
    { name: 'why', run: () => compareBuilds(async (build) => measureWhy(build)) },
    { name: 'maintenance', run: () => compareBuilds(async (build) => measureMaintenance(build)) },
    { name: 'network', run: () => compareBuilds(async (build) => measureNetwork(build)) },
    { name: 'disks', run: () => compareBuilds(async (build) => measureUnequalDisks(build)) },
    { name: 'year', run: async () => measureYear() },
    { name: 'steady', run: async () => measureSteady() },
    { name: 'lenses', run: async () => measureLenses() },
    { name: 'placement', run: async () => measurePlacement() },
    { name: 'change', run: async () => measureChange() },
    { name: 'design', run: async () => measureDesign() },
    { name: 'import schema', run: async () => measureSchemaImport() },
    { name: 'import history', run: async () => measureHistoryImport() },
    { name: 'import rows', run: async () => measureSamples() },
    { name: 'simulation warm', run: async () => measureWarmFailures() },
    { name: 'simulation zone', run: async () => measureZoneFailure() },
    { name: 'simulation returns', run: async () => measureReturns() },
    { name: 'simulation', run: async () => [...measureScenarios(), ...(await measureFirstFrame())] },
    { name: 'clicks', run: measureClicks },
    { name: 'links', run: measureLinkClicks },
    { name: 'sliders', run: measureSliders },
    { name: 'purchase-plan', run: measurePurchasePlan },
    { name: 'reshape', run: measureReshape },
    { name: 'writes', run: async () => measureWrites() },
    { name: 'exactness', run: async () => measureExactness() },
    { name: 'inputs', run: async () => measureInputs() },
    { name: 'import pd', run: measureLiveImport },
    { name: 'raft', run: async () => measureRaft() },
  ];
  const wanted = measurements.filter(
    ({ name }) => words.length === 0 || words.some((word) => name.includes(word)),
  );
  // A whole run takes many minutes, so each result is printed at once, and a failure does not stop the others.
  for (const { name, run } of wanted) {
    try {
      process.stdout.write(`${print(name, await run())}\n\n`);
    } catch (failure) {
      process.stderr.write(
        `${name} failed: ${failure instanceof Error ? failure.message : String(failure)}\n\n`,
      );
      process.exitCode = 1;
    }
  }
}

// A failed measurement may leave its server running, which would keep this process alive.
void main(process.argv.slice(2)).then(() => process.stdout.write('', () => process.exit()));
