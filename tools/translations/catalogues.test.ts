import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { formatIn, tr } from '#core/base/messages/message';
import { documentedRules } from '#core/rules/documented';
import { rulePageOf } from '#server/rule-pages/page-of';
import { entriesOf, faultsOf } from './faults';
import { catalogueFiles, type SourceText, sourceFiles, sourceTexts } from './sources';

const isHan = /\p{Script=Han}/u;

/** These files read what people type in Chinese, or what an earlier release wrote. They print no Chinese. */
const readersOfChinese = [
  'core/src/base/messages/chinese.ts',
  'core/src/base/secrets/in-comments.ts',
  'core/src/base/units/bit-rates.ts',
  'core/src/base/units/day.ts',
  'core/src/base/units/dimension.ts',
  'core/src/base/units/spelling.ts',
  'core/src/generate/design/answer-fields.ts',
  'core/src/generate/edit-forms/address-list.ts',
  'core/src/generate/import/addition.ts',
  'core/src/generate/import/measured-values.ts',
  'core/src/generate/plan/data-fields.ts',
  'core/src/generate/plan/read-shape.ts',
  'core/src/generate/reshape/stale-comments.ts',
  'core/src/input/formats/schema/amount.ts',
  'core/src/input/import/history/csv/groups.ts',
  'core/src/input/import/history/csv/headings.ts',
  'core/src/input/import/history/csv/layout.ts',
  'core/src/input/import/history/csv/meaning.ts',
  'core/src/input/import/history/csv/read.ts',
  'core/src/input/import/history/csv/series.ts',
  'core/src/input/import/history/csv/sizes.ts',
  'core/src/input/import/history/csv/times.ts',
  'core/src/input/import/history/csv/used-series.ts',
  'core/src/input/import/schema/size-sums.ts',
  'core/src/model/results/width.ts',
  'server/src/cli/files/protected.ts',
  'server/src/report/markup.ts',
];

/** In these files, the texts that name a command are scripts or comments, or an editor has a button in their place. */
const forTerminals = [
  'core/src/answers/actions/setup.ts',
  'core/src/answers/alerts/rule-file.ts',
  'core/src/generate/design/small-layouts.ts',
  'core/src/generate/import/missing.ts',
  'core/src/generate/new/leader-files.ts',
  'core/src/present/summaries/design/steps.ts',
  'core/src/present/summaries/size/topics/budgets.ts',
  'core/src/present/summaries/size/topics/figures.ts',
];

/** Names that are the same in both languages, alone or in a list; a Region is the same in any number. */
const names =
  /^(?:(?:Region|store|leader|peer|bundle|down|pending|LTS|TiDB|TiKV|PD|TiFlash|TiUP|TiSpark|worker|TidbCluster|Kubernetes|Operator|Regionwise|Write|Compute|Node|block|cache|memtable|Raft|S3|Prometheus|Grafana|Alertmanager|CPU|QPS|v\d|\S*[.-]\S*)\s*)*$/;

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
  [
    /(?:\{\}|\d|\b(?:(?<!edit |change )a|the|its|their|all|no|one|two|three|each|every|of|more|fewer|missing|lost)) cop(?:y|ies)\b(?! of (?:PD’s data|(?:the|a|your) (?:file|topology)))/i,
    'replica',
  ],
  [/\b(?:a|the|this|your|its|no) plan\b(?! (?:file|cache))/i, 'plan file, or change plan'],
  [/\bstand-ins?\b/i, 'placeholder'],
  // `import --update` recognises the comment with “a dump in the folder state” in users' files.
  [/(?<!SQL |core )\bdumps?\b(?! completed| in the folder state)/i, 'pd-ctl output'],
  [/\b(?:to order|be ordered)\b/i, 'buy'],
  [/(?<!-)\bhorizon\b/i, 'planning period'],
];

describe('translations', () => {
  let texts: readonly SourceText[] = [];
  before(() => {
    texts = sourceTexts();
  });

  it('are made for string literals only', () => {
    assert.deepEqual(
      texts.filter(({ en }) => en === undefined),
      [],
    );
  });

  for (const path of catalogueFiles()) {
    it(`are in step with the code in ${path}; \`npm run translations\` helps`, () => {
      assert.deepEqual(
        faultsOf(new Set(texts.map(({ key }) => key)), entriesOf(readFileSync(path, 'utf8'))),
        [],
      );
    });
  }

  it('leave no Chinese in the code', () => {
    assert.deepEqual(
      sourceFiles()
        .filter((path) => isHan.test(readFileSync(path, 'utf8')))
        .sort(),
      readersOfChinese,
    );
  });

  it('use the words of TiDB’s documentation in English', () => {
    const reasons = documentedRules.map((rule) => ({
      path: `docs/rules/${rule.code}.md`,
      en: rulePageOf(rule, 'en').why,
    }));
    const odd = [...texts, ...reasons].flatMap(({ path, en = '' }) => {
      const prose = en.replace(/`[^`]*`/g, '').replace(/\{\w+\}/g, '{}');
      return replacedWords.flatMap(([old, word]) =>
        old.test(prose) ? `${path}: write “${word}” in: ${en}` : [],
      );
    });
    assert.deepEqual(odd, []);
  });

  it('mark the advice that needs the command line, unless only a terminal shows it', () => {
    const namesCli =
      /\bregionwise [a-z]+\b|--(?:catalogue|choose|cluster-\w+|column|explain|pd-leader|qps)\b/;
    const unmarked = texts.filter(
      ({ path, en = '' }) => path.startsWith('core/') && namesCli.test(en.replace(/<cli>.*?<\/cli>/g, '')),
    );
    assert.deepEqual([...new Set(unmarked.map(({ path }) => path))].sort(), forTerminals);
  });

  it('leave that advice out in an editor', () => {
    const empty = tr('{path} is empty. Write a topology into it.<cli> `regionwise new` can make one.</cli>');
    const inEach = (['en', 'en-x-editor', 'zh-cn', 'zh-cn-x-editor'] as const).map((language) =>
      formatIn(language)(empty, { path: 'a.yaml' }),
    );
    assert.deepEqual(inEach, [
      'a.yaml is empty. Write a topology into it. `regionwise new` can make one.',
      'a.yaml is empty. Write a topology into it.',
      'a.yaml 是空文件。请写入拓扑。也可以运行 `regionwise new` 生成。',
      'a.yaml 是空文件。请写入拓扑。',
    ]);
  });

  it('have one Chinese term for each concept, and no space before a percent sign', () => {
    const entries = entriesOf(readFileSync('core/locales/zh-cn.json', 'utf8'));
    assert.deepEqual(
      entries.filter(([, chinese]) => /副本修复|计划文件|拷贝|替身|[\d}] %/.test(chinese ?? '')),
      [],
    );
  });

  it('call a zone 可用区 in Chinese, except as the key of a label', () => {
    const format = formatIn('zh-cn');
    assert.equal(format(tr('Survives a {level}'), { level: 'zone' }), '可承受任一可用区故障');
    assert.equal(format(tr('Survives a {level}'), { level: 'shelf' }), '可承受任一 shelf 故障');
    assert.equal(format(tr('Bring back {domains}.'), { domains: 'zone z3' }), '恢复可用区 z3。');
    assert.equal(format(tr('Bring back {domains}.'), { domains: 'zone-a' }), '恢复 zone-a。');
    assert.equal(format(tr('location-labels lists {level}'), { level: 'zone' }), 'location-labels 包含 zone');
  });

  it('are Chinese, but for the names of the field', () => {
    const odd = entriesOf(readFileSync('core/locales/zh-cn.json', 'utf8')).filter(([, chinese]) => {
      const rest = (chinese ?? '').replace(/\{[\w:]+\}/g, '').replace(/[^\p{L}\d.-]+/gu, ' ');
      return !isHan.test(rest) && !names.test(rest.trim());
    });
    assert.deepEqual(odd, []);
  });
});
