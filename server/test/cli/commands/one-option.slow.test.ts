/** The law that every entrance names the recommended option of `size`, with the same first date and the same price. */

import { strict as assert } from 'node:assert';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toEnd } from '#core/base';
import { quickRemedies } from '#core/commands/size';
import { sizeLenses } from '#core/editor';
import { chosenRemedy, type SizeResult } from '#core/model';
import { open } from '#core/workspace/open';
import { someOf } from '../../../../tools/mocha/runs';
import { runInProcess } from '../in-process';

const folder = 'server/test/acceptance/size';
const today = '2027-01-04';
const read = (...path: readonly string[]) => readFileSync(join(folder, ...path), 'utf8');

/** The cases that consist of a topology and its plan file, and whose stored screens offer something to do. */
const cases = readdirSync(folder).filter(
  (name) =>
    readdirSync(join(folder, name)).toSorted().join() ===
      'case.json,screens.txt,topology.plan.yaml,topology.yaml' &&
    existsSync(join(folder, name, 'screens.txt')) &&
    /^ {2}(?:\d {2})?(?:Add|Grow|Give each|Raise|Replace) /m.test(read(name, 'screens.txt')),
);

/** These recommend nodes with a lead time, nodes of several roles, a setting and a mix with larger disks, or rest on a guess. */
const examples = ['dated-lead-time-1', 'one-store-1', 'capped-store-1', 'cheapest-mix-1', 'storage-new-2'];
const others = someOf(
  cases.filter((name) => !examples.includes(name)),
  2,
);

const dateIn = (text: string) => /\bnow\b|\b(?:before|by) (?:\d+ )?[A-Z][a-z]+(?: \d{4})?/.exec(text)?.[0];
const priceIn = (text: string) =>
  /(?:[+−]|costs |saves )[\d,.]+ [A-Z]{3} (?:a month|once)/
    .exec(text)?.[0]
    .replace('costs ', '+')
    .replace('saves ', '−');

/** Returns the statements of a screen's part “To do”, each on one line, without its number and its condition. */
const actionsIn = (screen: string) =>
  (/^To do\n((?: .*\n)+)/m.exec(screen)?.[1] ?? '')
    .split(/^(?: {2}(?:\d {2})?(?=\S)| {5}(?=You could instead|Or ))/m)
    .map((action) => action.replace(/\s+/g, ' '))
    .map((action) =>
      action.replace(/^If the measurement confirms the guess, (.)/, (_, first: string) =>
        first.toUpperCase(),
      ),
    );

describe('the recommended option of size', () => {
  it('is checked on many cases', () => assert.ok(cases.length > 20, `${cases.length}`));

  for (const name of [...examples, ...others])
    it(`is the same at every entrance in ${name}${others.includes(name) || name === 'cheapest-mix-1' ? ' @all' : ''}`, async () => {
      const results: object[] = [];
      const run = async (command: string, ...flags: readonly string[]) =>
        (
          await runInProcess({
            args: [command, '.', '--today', today, ...flags],
            cwd: join(folder, name),
            env: {},
            onResult: (one) => void results.push(one),
          })
        ).out;
      // The screen and the JSON are printed from one result.
      const screen = await run('size', '--all');
      const result = results[0] as SizeResult;
      const option = chosenRemedy(result);
      if (option === undefined) return assert.ok(result.remedies.every(({ givesUpSafety }) => givesUpSafety));
      const { headline, decidedBy, guess } = result.outcome;

      // An alternative begins with other words, so only the recommendation begins with its title.
      const actions = actionsIn(screen);
      const listed = actions.find((action) => action.startsWith(option.title.slice(0, 40)));
      assert.ok(listed, `${actions.join('\n')} lacks ${option.title}`);

      const lead =
        /^\*\*(.*)\*\*$/m.exec(await run('size', '--format', 'markdown'))?.[1]?.replaceAll('\\', '') ?? '';
      assert.ok(lead.startsWith(option.title), `The request says ${lead}, not ${option.title}`);
      assert.equal(priceIn(lead), priceIn(listed));

      // A worse condition takes the headline, and so does a guess that should be measured first.
      if (decidedBy !== 'nodes' || guess !== undefined) return;
      const date = dateIn(lead);
      assert.equal(dateIn(headline), date, `${headline} and ${lead}`);
      if (option.kind !== 'nodes')
        assert.ok(headline.startsWith(option.title) || /^(?:Needs|You need|Order) /.test(headline), headline);

      const counts = option.changes.filter(({ key }) => key === 'tikv' || key === 'tidb');
      for (const { key, value } of counts)
        assert.match(screen, new RegExp(`^ {2}${key} +\\d+ +${value}\\b`, 'im'), 'the table of roles');

      const findings = (await run('check', '--all'))
        .split('\n')
        .filter((line) => line.includes('`regionwise size` shows'));
      // Findings do not read the clock, so without `asOf` they count months instead of naming a date.
      if (option.kind === 'nodes' && /^asOf:/m.test(read(name, 'topology.plan.yaml')))
        for (const finding of findings) assert.equal(dateIn(finding), date, finding);

      const files = ['topology.yaml', 'topology.plan.yaml'].map((path) => ({ path, text: read(name, path) }));
      const opened = open(files, { today }).proposal;
      assert.ok(opened.ok);
      const { cluster, plan, workspace } = opened.result;
      const inLens = chosenRemedy(toEnd(quickRemedies(cluster, workspace, { language: 'en', today })));
      if (inLens !== undefined) assert.equal(inLens.title, option.title);
      const dates = sizeLenses(cluster, plan, 'en', { today, option: inLens })
        .flatMap(({ figures }) => figures.map(({ titles }) => dateIn(titles[0] ?? '')))
        .filter((one) => one !== undefined);
      if (dates.length > 0) assert.ok(dates.includes(date ?? ''), `The lenses say ${dates}, not ${date}`);
    });
});
