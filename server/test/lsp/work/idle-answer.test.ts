import { strict as assert } from 'node:assert';
import { CancellationToken } from 'vscode-languageserver';
import type { OpenDocument } from '#server/lsp/documents/document';
import { answerEarly, answerWhenIdle } from '#server/lsp/idle-answer';
import type { Session } from '#server/lsp/session';

describe('a verdict during a burst of 200 edits', () => {
  for (const edited of ['topology', 'plan'] as const)
    it(`reads and judges only the last version of the ${edited}`, async () => {
      const document = () => ({ uri: '', editedAtMs: Number.NEGATIVE_INFINITY, lastAnswers: new Map() });
      const open = { topology: document(), plan: document() };
      let [nowMs, version] = [0, 0];
      let timers: { atMs: number; task: () => void }[] = [];
      const [read, judged] = [new Set<number>(), [] as number[]];
      const session = {
        host: {
          nowMs: () => nowMs,
          after: (ms: number, task: () => void) => timers.push({ atMs: nowMs + ms, task }),
        },
        documents: {
          all: () => Object.values(open),
          read: () => read.add(version) && {},
          startLoading: () => false,
        },
        client: {},
        settings: { of: () => ({ language: 'en' }) },
        jobRunner: { run: async () => judged.push(version) },
      } as unknown as Session;
      const edit = () => {
        version += 1;
        open[edited].editedAtMs = nowMs;
      };
      edit();
      const topology = open.topology as unknown as OpenDocument;
      const answer = answerWhenIdle(session, topology, 'survival', { cluster: 0 }, CancellationToken.None);
      for (nowMs = 20; timers.length > 0; nowMs += 20) {
        if (version < 200) edit();
        const due = timers.filter(({ atMs }) => atMs <= nowMs);
        timers = timers.filter((timer) => !due.includes(timer));
        for (const { task } of due) task();
        await new Promise(setImmediate);
      }
      await answer;
      assert.deepEqual([[...read], judged], [[200], [200]]);
    });
});

describe('the verdict lens right after a key', () => {
  for (const [answers, expected] of [
    [['✓'], ['✓ at once']],
    [['✕'], ['✕ after the pause']],
    [
      ['✕', '✕', '✓'],
      ['✕ after the pause', '✕ at once', '✓ after the pause'],
    ],
  ] as const)
    it(`shows ${expected.join(', ')} in place of ✓`, async () => {
      const open = {
        uri: '',
        editedAtMs: Number.NEGATIVE_INFINITY,
        lastAnswers: new Map(),
        currentReading: {},
      };
      let [hasPaused, verdict] = [false, ''];
      const session = {
        host: {
          nowMs: () => 0,
          after: (_: number, task: () => void) => {
            hasPaused = true;
            task();
          },
        },
        bursts: { settled: async () => {} },
        client: {},
        documents: { all: () => [open], read: () => open.currentReading, startLoading: () => false },
        settings: { of: () => ({ language: 'en' }) },
        jobRunner: { run: async () => verdict },
      } as unknown as Session;
      const shown = [];
      for (verdict of ['✓', ...answers]) {
        Object.assign(open, { editedAtMs: 0, currentReading: { hasSyntaxError: false } });
        hasPaused = false;
        const document = open as unknown as OpenDocument;
        const answer = await answerEarly(
          session,
          document,
          'verdict',
          { cluster: 0 },
          CancellationToken.None,
        );
        shown.push(`${answer} ${hasPaused ? 'after the pause' : 'at once'}`);
      }
      assert.deepEqual(shown.slice(1), expected);
    });
});
