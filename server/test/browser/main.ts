/**
 * The bundles for a browser, in a browser: `npm run build && npm run test:browser [-- GROUP…]`. The worker must
 * answer with the very bytes that the command line prints, and the language server must find the same in a worker. Then
 * the reports of the samples, and the playground.
 */
import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import type { Language } from '#core/base/messages/message';
import { isScenarioName } from '#core/workspace/neighbours';
import { launchChromium, newPage, testArgs } from '../../../tools/ci/chromium';
import { Tally } from '../../../tools/ci/tally';
import { course } from './course';
import { playground } from './playground';
import { reports } from './reports';
import { commandLine, failureOf, filesIn, samples, withoutTime } from './samples';
import { scenarioReports } from './scenario-reports';
import { serveBundles } from './site';
import type { WorkerAnswer, WorkerRequest } from './worker';

/** Each command in each language. */
const questions = (['check', 'survive', 'simulate'] as const).flatMap((command) =>
  (['en', 'zh-cn'] as const).map((language) => ({ command, language })),
);

/** Puts the questions to one worker and collects its answers in the order in which they came. */
function ask(page: Page, requests: readonly unknown[]): Promise<WorkerAnswer[]> {
  return page.evaluate(
    (messages) =>
      new Promise<WorkerAnswer[]>((resolve, reject) => {
        const worker = new Worker('/worker.js');
        const answers: WorkerAnswer[] = [];
        worker.onerror = (event) => reject(new Error(event.message));
        worker.onmessage = ({ data }) => {
          answers.push(data);
          if (answers.length < messages.length) return;
          worker.terminate();
          resolve(answers);
        };
        for (const message of messages) worker.postMessage(message);
      }),
    requests,
  );
}

async function sameAnswers(
  page: Page,
  command: WorkerRequest['command'],
  language: Language,
  folders: readonly string[],
): Promise<void> {
  const fails = folders.map((folder) => (command === 'simulate' ? failureOf(folder) : undefined));
  const requests = folders.map((folder, id) => {
    const fail = fails[id];
    const options = fail === undefined ? { language } : { language, fail };
    return {
      id,
      command,
      files: filesIn(folder),
      options,
    };
  });
  const answers = await ask(page, requests);
  assert.equal(answers.length, folders.length);
  for (const answer of answers) {
    const folder = folders[answer.id] ?? '';
    assert.ok('json' in answer, `${folder}: ${JSON.stringify(answer)}`);
    const fail = fails[answer.id];
    const flags = fail === undefined ? [] : ['--fail', fail];
    assert.equal(withoutTime(answer.json), commandLine(command, folder, language, ...flags));
  }
}

/** Speaks the protocol with the language server in a worker, up to the first diagnostics of a document. */
function diagnosticCodes(page: Page, text: string): Promise<string[]> {
  const messages = {
    initialize: { id: 1, method: 'initialize', params: { processId: null, rootUri: null, capabilities: {} } },
    initialized: { method: 'initialized', params: {} },
    didOpen: {
      method: 'textDocument/didOpen',
      params: { textDocument: { uri: 'file:///topology.yaml', languageId: 'yaml', version: 1, text } },
    },
  };
  return page.evaluate(
    ({ initialize, initialized, didOpen }) =>
      new Promise<string[]>((resolve, reject) => {
        const worker = new Worker('/server.js');
        worker.onerror = (event) => reject(new Error(event.message));
        worker.onmessage = ({ data }) => {
          if (data.id === 1) {
            worker.postMessage({ jsonrpc: '2.0', ...initialized });
            worker.postMessage({ jsonrpc: '2.0', ...didOpen });
          } else if (
            data.method === 'textDocument/publishDiagnostics' &&
            data.params.diagnostics.length > 0
          ) {
            worker.terminate();
            resolve(data.params.diagnostics.map(({ code }: { code: string }) => code));
          }
        };
        worker.postMessage({ jsonrpc: '2.0', ...initialize });
      }),
    messages,
  );
}

/** Has the language server play a failure in the browser. */
function playedInBrowser(page: Page, text: string, fail: string): Promise<{ sentence: string }> {
  const uri = 'file:///topology.yaml';
  const textDocument = { uri, languageId: 'yaml', version: 1, text };
  const messages = [
    { id: 1, method: 'initialize', params: { processId: null, rootUri: null, capabilities: {} } },
    { method: 'initialized', params: {} },
    { method: 'textDocument/didOpen', params: { textDocument } },
    { id: 2, method: 'regionwise/simulate', params: { uri, fail } },
  ];
  return page.evaluate(
    (sent) =>
      new Promise<{ sentence: string }>((resolve, reject) => {
        const worker = new Worker('/server.js');
        worker.onerror = (event) => reject(new Error(event.message));
        worker.onmessage = ({ data }) => {
          if (data.id !== 2 || data.method !== undefined) return;
          worker.terminate();
          resolve(data.result);
        };
        for (const message of sent) worker.postMessage({ jsonrpc: '2.0', ...message });
      }),
    messages,
  );
}

async function workers(browser: Browser, tally: Tally): Promise<void> {
  const site = await serveBundles();
  try {
    const page = await newPage(browser);
    await page.goto(site.url);
    for (const [turn, { command, language }] of questions.entries()) {
      // The sample does not change how a browser runs a command, so the samples are dealt out, and each is used once.
      const folders = samples.filter((_, at) => at % questions.length === turn);
      await tally.step(`${command}, ${language}: the bytes of the command line`, () =>
        sameAnswers(page, command, language, folders),
      );
    }
    await tally.step('scenarios: the bytes of the command line', async () => {
      // The command line names only the scenario, and finds the other files beside it.
      const files = filesIn('samples/scenarios').map((file) => ({ ...file, inFolder: true }));
      const paths = files.map(({ path }) => path).filter(isScenarioName);
      const answers = await ask(
        page,
        paths.map((scenario, id) => ({ id, command: 'simulate', files, options: { scenario } })),
      );
      assert.deepEqual(
        answers,
        paths.map((path, id) => ({ id, json: commandLine('simulate', path, 'en') })),
      );
    });
    await tally.step('what is no question is refused, and the worker lives on', async () => {
      const [refused, answered] = await ask(page, [
        { id: 1, command: 'check', files: 'a.yaml' },
        { id: 2, command: 'check', files: [{ path: 'a.yaml', text: '\u0000: [' }], options: {} },
      ]);
      assert.ok(refused !== undefined && 'error' in refused);
      assert.ok(answered !== undefined && 'json' in answered);
    });
    await tally.step('the language server finds in a worker what the command line finds', async () => {
      const path = 'samples/pd-majority/topology.yaml';
      const [file] = JSON.parse(commandLine('check', path, 'en')).files;
      const expected = file.findings.map(({ code }: { code: string }) => code);
      assert.deepEqual(await diagnosticCodes(page, readFileSync(path, 'utf8')), expected);
    });
    await tally.step(
      'the language server plays in a worker of its own what the command line plays',
      async () => {
        const path = 'samples/six-stores/topology.yaml';
        const started = site.requests('/server.js');
        const fail = failureOf('samples/six-stores');
        const { sentence } = await playedInBrowser(page, readFileSync(path, 'utf8'), fail);
        const { verdict } = JSON.parse(commandLine('simulate', path, 'en', '--fail', fail));
        assert.equal(sentence, verdict.sentence);
        assert.equal(site.requests('/server.js') - started, 2, 'the server and its worker');
      },
    );
  } finally {
    site.close();
  }
}

const groups = { workers, scenarioReports, reports, course, playground };

async function main(): Promise<void> {
  const names = process.argv.slice(2);
  const chosen = Object.entries(groups).filter(([name]) => names.length === 0 || names.includes(name));
  if (chosen.length < names.length) throw new Error(`The groups are: ${Object.keys(groups).join(', ')}`);
  const browser = await launchChromium(testArgs);
  try {
    const tally = new Tally('browser');
    for (const [, group] of chosen) await group(browser, tally);
    tally.close();
  } finally {
    await browser.close();
  }
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
