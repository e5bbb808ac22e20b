import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { analyse } from '#core/check/analyse';
import { topologyCompletions } from '#core/editor/completion/complete';
import { contextAt } from '#core/editor/context/context-at';
import { hoverContextAt } from '#core/editor/hover/context';
import { topologyHover } from '#core/editor/hover/hover';
import { someOf } from '../../../tools/mocha/runs';

const samples = readdirSync('samples', { recursive: true, encoding: 'utf8' })
  // `one-letter` has a misspelt key on purpose.
  .filter((path) => !/^(?:changes|one-letter)/.test(path))
  .filter((path) => /\.yaml$/.test(path) && !/(?:\.plan|\.scenario|kustomization)\.yaml$/.test(path))
  .map((path) => ({ path, text: readFileSync(join('samples', path), 'utf8') }));

/** Keys at the start of their lines, with where they stand. */
function* keysOf(text: string): Iterable<{ readonly key: string; readonly at: number }> {
  for (const match of text.matchAll(/^([ ]*(?:- +)*)([A-Za-z_][\w./-]*)(?=:(?:\s|$))/gm)) {
    const [, lead = '', key = ''] = match;
    yield { key, at: match.index + lead.length };
  }
}

/** Offsets at which a file is cut off, as if somebody was still writing it. */
const step = 23;

describe('help at every place of the samples', () => {
  it('finds samples to test', () => assert.ok(samples.length > 5));

  for (const { path, text } of samples) {
    it(`${path}: every key is offered at its position, and has a hover`, () => {
      const analysis = analyse([{ path, text }], { language: 'en' });
      for (const { key, at } of keysOf(text)) {
        const context = contextAt(analysis, path, text, at, 'en');
        const offers = context === undefined ? [] : topologyCompletions(context);
        const offer = offers.find(({ label }) => label === key);
        assert.ok(offer, `${key} at ${at} among ${offers.map(({ label }) => label).join(', ')}`);
        assert.deepEqual([offer.from, offer.end], [at, at + key.length], key);
        const pointed = hoverContextAt(analysis, path, at + 1, 'en');
        const said = pointed === undefined ? [] : topologyHover(pointed, at + 1);
        // Labels of Nodes are names of others.
        assert.ok(said.length > 0 || key.includes('/'), `${key} at ${at}`);
      }
    });

    it(`${path}: a text truncated anywhere gets completions in its last line, without an exception${!/^(?:kubernetes|operator-v2|three-zones)/.test(path) ? ' @all' : ''}`, () => {
      const ends = Array.from({ length: Math.floor((text.length - 1) / step) }, (_, at) => (at + 1) * step);
      // The sweep begins at the end, where the text has the most context.
      for (const end of someOf(ends.reverse(), 6)) {
        const part = text.slice(0, end);
        const broken = analyse([{ path, text: part }], { language: 'en' });
        const context = contextAt(broken, path, part, end, 'zh-cn');
        const lineStart = part.lastIndexOf('\n') + 1;
        for (const { from, to, newText } of context === undefined ? [] : topologyCompletions(context)) {
          assert.ok(from >= lineStart && to === end, `${from}..${to} of ${end}`);
          assert.notEqual(newText, '');
        }
        const pointed = hoverContextAt(broken, path, end, 'zh-cn');
        if (pointed !== undefined) assert.ok(Array.isArray(topologyHover(pointed, end)));
      }
    });
  }
});
