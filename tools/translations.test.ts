import { strict as assert } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { type Expression, type ObjectExpression, parseSync } from '@swc/core';

/** A sentence as the sources have it: `{ en, 'zh-cn' }`, or two arguments of a call that makes one. */
interface Sentence {
  readonly place: string;
  readonly en: string;
  readonly chinese: string;
}

const isHan = /\p{Script=Han}/u;
const sentences: Sentence[] = [];
const halves: string[] = [];

/** The text of a literal, also of one that is put together with `+`. */
function textOf(node: Expression | undefined): string | undefined {
  if (node?.type === 'StringLiteral') return node.value;
  if (node?.type === 'TemplateLiteral' && node.expressions.length === 0) return node.quasis[0]?.cooked;
  if (node?.type !== 'BinaryExpression' || node.operator !== '+') return undefined;
  const [left, right] = [textOf(node.left), textOf(node.right)];
  return left === undefined || right === undefined ? undefined : left + right;
}

/** Walks the syntax tree, which is plain data: every object in it that has a `type` is a node. */
function collect(node: unknown, place: string): void {
  if (typeof node !== 'object' || node === null) return;
  if (isExpression(node)) {
    if (node.type === 'ObjectExpression') collectObject(node, place);
    if (node.type === 'CallExpression') collectPairs(node.arguments, place);
  }
  for (const child of Object.values(node)) collect(child, place);
}

function isExpression(node: object): node is Expression {
  return 'type' in node;
}

function collectPairs(given: readonly { readonly expression: Expression }[], place: string): void {
  const texts = given.map(({ expression }) => textOf(expression));
  for (const [index, chinese] of texts.entries()) {
    const en = texts[index - 1];
    const isPair = en !== undefined && chinese !== undefined && isHan.test(chinese) && !isHan.test(en);
    if (isPair) sentences.push({ place, en, chinese });
  }
}

function collectObject({ properties }: ObjectExpression, place: string): void {
  const values = new Map<string, Expression | undefined>();
  for (const property of properties) {
    if (property.type === 'SpreadElement' || property.type === 'AssignmentProperty') continue;
    const key = property.type === 'Identifier' ? property : property.key;
    const value = property.type === 'KeyValueProperty' ? property.value : undefined;
    if (key.type === 'Identifier' || key.type === 'StringLiteral') values.set(key.value, value);
  }
  const [en, chinese] = [textOf(values.get('en')), textOf(values.get('zh-cn'))];
  if (values.has('en') && !values.has('zh-cn')) halves.push(`${place}: ${en ?? [...values.keys()].join()}`);
  if (en !== undefined && chinese !== undefined) sentences.push({ place, en, chinese });
}

const holes = (text: string): string[] => [...new Set(text.match(/\{\w+\}/g))];

/** Names that are the same in both languages, alone or in a list; a Region is the same in any number. */
const names =
  /^(?:(?:Region|store|leader|peer|bundle|down|pending|LTS|TiDB|TiKV|PD|TiFlash|TiUP|TidbCluster|Kubernetes|Operator|Regionwise|Write|Compute|Node|block|cache|memtable|Raft|S3|Prometheus|Grafana|Alertmanager|CPU|v\d|\S*[.-]\S*)\s*)*$/;

/** Chinese has other words for these: “and three more” is “eight in all”, and a month has a number. */
const otherHoles = new Set(['{names} and {count} more', '{name} {year}']);

/** Words that English messages do not use, with what to write instead. Code in backticks and holes may have them. */
const replacedWords: readonly (readonly [RegExp, string])[] = [
  [/\bserve[sd]? through\b/i, 'survives'],
  [/\bheal(?:s|ed|ing)?\b/i, 'repairs itself'],
  [/\bplay(?:s|ed|ing)?\b(?!$)/i, 'simulate'],
  [/\bgives? (?:up on|(?:the|a) stores? up)\b/i, 'marks the stores Down'],
  [/(?:\{\w*\}|resource) decides, /, 'limited by'],
  [/\bno file (?:says|tells)\b/i, 'is unknown'],
  [/\bway back\b/i, 'rollback'],
  [/\bqueries a second\b/i, 'QPS'],
  [/\bcomes? about\b/i, 'is calculated'],
];

describe('translations', () => {
  before(() => {
    const listed = execFileSync('git', ['ls-files', 'core/src', 'server/src', 'extension'], {
      encoding: 'utf8',
    });
    const files = listed.split('\n').filter((path) => path.endsWith('.ts') && !path.includes('/generated/'));
    for (const path of files) {
      const text = readFileSync(path, 'utf8');
      if (isHan.test(text) || /\ben\b/.test(text)) {
        collect(parseSync(text, { syntax: 'typescript', target: 'es2022' }), path);
      }
    }
  });

  it('are there for every sentence', () => {
    assert.ok(sentences.length > 2000, `only ${sentences.length} sentences were found`);
    assert.deepEqual(halves, []);
  });

  it('have no hole that the English sentence does not fill, and lose none', () => {
    const odd = sentences.filter(
      ({ en, chinese }) => !otherHoles.has(en) && holes(en).sort().join() !== holes(chinese).sort().join(),
    );
    assert.deepEqual(odd, []);
  });

  it('use the words of TiDB’s documentation in English', () => {
    const odd = sentences.flatMap(({ place, en }) => {
      const prose = en.replace(/`[^`]*`/g, '').replace(/\{\w+\}/g, '{}');
      return replacedWords.flatMap(([old, word]) =>
        old.test(prose) ? `${place}: write “${word}” in: ${en}` : [],
      );
    });
    assert.deepEqual(odd, []);
  });

  it('are Chinese, but for the names of the field', () => {
    const odd = sentences.filter(({ chinese }) => {
      const rest = chinese.replace(/\{\w+\}/g, '').replace(/[^\p{L}\d.-]+/gu, ' ');
      return !isHan.test(rest) && !names.test(rest.trim());
    });
    assert.deepEqual(odd, []);
  });
});
