/** Every form of every answer with commands can be pasted block by block, also without bracketed paste. */

import { strict as assert } from 'node:assert';
import { change } from '#core/commands/change';
import { simulate } from '#core/commands/simulate';
import { why } from '#core/commands/why';
import {
  changeDocument,
  changeSummary,
  composeScreen,
  simulateSummary,
  summaryMarkdown,
  whySummary,
} from '#core/present';
import { changeText } from '#server/cli/output/change-text';
import { summaryText } from '#server/cli/output/summary-text';
import { createStyle } from '#server/cli/style';
import type { Terminal } from '#server/cli/terminal';
import { changePage } from '#server/report/change-page';
import { stepTasks, taskList } from '#server/report/screen/tasks';
import { adding, base, cluster, configured } from '../../../../core/test/answers/change/table';
import { inputFiles } from '../../../../core/test/answers/change/written';

/** What each command of TiUP v1.16.5 wants to be told, from `pkg/cluster/manager`. A new command needs a row. */
const answers: Readonly<Record<string, RegExp | undefined>> = {
  ...Object.fromEntries(
    'deploy scale-out scale-in prune reload restart stop upgrade tls edit-config'
      .split(' ')
      .map((verb) => [verb, / y\b/]),
  ),
  ...{ check: undefined, display: undefined, start: undefined, exec: undefined },
};

function answerTo(line: string): RegExp | undefined {
  const verb = /^(?:while )?tiup cluster (\S+)/.exec(line)?.[1];
  if (verb === undefined) return line.startsWith('mysql ') ? /password/ : undefined;
  assert.ok(verb in answers, `Does ${verb} ask?`);
  assert.doesNotMatch(line, / (?:--yes|-y)\b/);
  return /scale-in.*--force/.test(line) ? /Yes, I know my data might be lost\..* y\b/ : answers[verb];
}

/** Checks the blocks, and returns the commands that ask. */
function askingIn(blocks: readonly string[]): string[] {
  return blocks.flatMap((block) => {
    assert.doesNotMatch(block, /^(?: +EOF *|EOF +)$/m, 'The here-document would not end.');
    const lines = block
      .trim()
      .replace(/<<'EOF'.*?\nEOF/gs, '')
      .split(/\n */);
    return lines.filter((line, index) => {
      const answer = answerTo(line);
      if (answer === undefined) return false;
      assert.equal(index, lines.length - 1, `A line would answer the question in:\n${block}`);
      const above = lines.slice(0, index);
      assert.match(
        above.slice(above.findLastIndex((one) => !one.startsWith('#')) + 1).join(' '),
        answer,
        block,
      );
      return true;
    });
  });
}

const language = 'en';
const style = createStyle('never', { env: {}, interactive: false } as Terminal);
const inMarkdown = (text: string) => text.match(/(?<=```sh *\n).*?(?=```)/gs) ?? [];
const inPage = (text: string) =>
  (text.match(/(?<=<div class="command"><code>).*?(?=<\/code>)/gs) ?? []).map((block) =>
    block.replaceAll('&lt;', '<').replace(/&#39;|&#x27;/g, "'"),
  );

/** Returns the blocks of a change plan in the terminal, in Markdown and on its page. */
function changeForms(today: string, wanted: string): string[][] {
  const answer = change({ today: inputFiles(today), wanted: inputFiles(wanted) }, { language });
  assert.ok(answer.ok);
  const { result } = answer;
  return [
    // Only prose, which is indented or begins with a step's number, ends a block. A blank line would be copied along.
    changeText(result, { style, language }).split(/\n(?: {3}\S|\n\S*\s?\d+\. |\nAssumptions).*/),
    inMarkdown(changeDocument(result, changeSummary(result, language), language, (path) => path)),
    inPage(changePage(result, language)),
  ];
}

function adviceForms(command: 'simulate' | 'why', fail: string): string[][] {
  const [files, options] = [inputFiles(base), { language, fail, seed: 1 } as const];
  const answer = command === 'why' ? why(files, options) : simulate(files, options);
  assert.ok(answer.ok);
  const summary =
    'next' in answer.result ? whySummary(answer.result, options) : simulateSummary(answer.result, options);
  return [
    summaryText(summary, { style, language, all: true }).split(
      /\n(?=\S| +(?:\d+ {2}[A-Z]|When that has ended)).*/,
    ),
    inMarkdown(summaryMarkdown(summary, language, 'all')),
    inPage(
      String(
        taskList(stepTasks(composeScreen(summary, language, 'all').todo, { id: 'next', language }), {
          id: 'next',
          language,
        })?.text,
      ),
    ),
  ];
}

describe('printed steps end a block at each question, and say what to answer', () => {
  const settings = configured('tidb: { performance.max-procs: 4, mem-quota-query: 1000000 }');
  for (const [name, forms, commands] of [
    ['a scale-in', () => changeForms(cluster({}, 3), base), ['scale-in', 'prune']],
    [
      'a scale-out',
      () => changeForms(base, adding('tidb_servers', 'host: 10.0.8.1')),
      ['scale-out', 'scale-in'],
    ],
    ['settings', () => changeForms(base, settings), ['edit-config', 'reload', 'mysql']],
    ['an upgrade', () => changeForms(base, base.replace('v8.5.1', 'v8.5.2')), ['upgrade']],
    ['simulate', () => adviceForms('simulate', 'host=z1h1'), ['--force', 'scale-out']],
    ['why', () => adviceForms('why', 'zone=z1,zone=z2'), ['stop', 'restart']],
    ['a restore', () => adviceForms('why', 'zone=z1,zone=z2,zone=z3'), ['deploy']],
  ] as const)
    it(name, () => {
      for (const blocks of forms()) {
        const asking = askingIn(blocks).join('\n');
        for (const command of commands)
          assert.ok(asking.includes(command), `${command} in:\n${blocks.join('\n--\n')}`);
      }
    });
});
