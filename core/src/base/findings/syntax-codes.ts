/** What is reported about the text of a file, described for the pages. `yaml/too-large` explains itself. */
import { tr } from '../messages/message';
import type { Described } from './described';

const yaml = 'yaml.org/spec/1.2.2';
const goYaml = 'gopkg.in/yaml.v3, the decoder of TiUP';

const json = 'Go: encoding/json, the decoder of PD and pd-ctl';

const rules = '[{"group_id": "pd", "id": "default", "role": "voter", "count": 3}]\n';

const good = `tikv_servers:
  - host: 10.0.1.1
    port: 20160
  - host: 10.0.1.2
  - host: 10.0.1.3
`;

const refused = tr(
  'TiUP and Kubernetes refuse the file. Regionwise corrects the place for itself and checks the rest.',
);

const ourLimit = tr(
  'This is a limit of Regionwise, not of YAML: it keeps the editor responsive with any file. In a topology or a manifest it is an error, because that part was not checked; in other files it is a warning.',
);

/** An alias bomb: each level holds ten times the one below. */
const bomb = Array.from({ length: 6 }, (_, level) => {
  const below = level === 0 ? '1' : `*a${level - 1}`;
  return `    a${level}: &a${level} [${Array(10).fill(below).join(', ')}]\n`;
}).join('');

export const syntaxCodes: readonly Described[] = [
  {
    code: 'yaml/syntax',
    severity: 'error',
    title: tr('Text that is not valid YAML'),
    why: refused,
    sources: [yaml],
    example: { bad: good.replace('port: 20160', 'port:20160'), good },
  },
  {
    code: 'yaml/duplicate-key',
    severity: 'error',
    title: tr('A key that occurs twice'),
    why: tr('TiUP and the API server’s strict check refuse it; other tools silently use the last value.'),
    sources: [goYaml, `${yaml} §3.2.1.3`],
    example: { bad: good.replace('port: 20160', 'port: 20160\n    port: 20161'), good },
  },
  {
    code: 'yaml/tab',
    severity: 'error',
    title: tr('A tab as indentation'),
    why: refused,
    sources: [`${yaml} §6.1`],
    example: { bad: good.replace('    port', '\tport'), good },
  },
  {
    code: 'yaml/full-width',
    severity: 'error',
    title: tr('A character that only looks like the right one'),
    why: tr(
      'An input method or a copied web page leaves full-width punctuation, curly quotes or no-break spaces. To YAML they are letters: the key is not found, or the file is refused at another line.',
    ),
    sources: [`${yaml} §5.3`, 'github.com/pingcap/docs-cn/issues/14795'],
    example: { bad: good.replace('port: 20160', 'port：20160'), good },
  },
  {
    code: 'yaml/undefined-alias',
    severity: 'error',
    title: tr('An alias without its anchor'),
    why: refused,
    sources: [`${yaml} §7.1`],
    example: { bad: good.replace('port: 20160', 'port: *port'), good },
  },
  {
    code: 'yaml/alias-expansion',
    severity: 'error',
    title: tr('Aliases that multiply without end'),
    why: tr(
      'Written out, the aliases would fill the memory; go-yaml refuses such files as excessive aliasing.',
    ),
    sources: [goYaml],
    example: { bad: `${good}server_configs:\n  tikv:\n${bomb}`, good },
  },
  {
    code: 'yaml/template',
    severity: 'information',
    title: tr('A template that is not rendered'),
    why: tr('TiUP and Kubernetes do not fill templates in: render it first, and check the result.'),
    sources: [goYaml],
    example: { bad: good.replace('port: 20160', 'port: {{ port }}'), good },
  },
  {
    code: 'yaml/too-deep',
    severity: 'error',
    title: tr('Nested too deeply to be read'),
    why: ourLimit,
    sources: ['Regionwise'],
    example: { bad: `${good}server_configs:\n  tikv:\n    a: ${'['.repeat(201)}${']'.repeat(201)}\n`, good },
  },
  {
    code: 'yaml/binary',
    severity: 'error',
    title: tr('Characters that are not text'),
    why: tr('YAML takes printable characters in UTF-8 only; a file in another encoding is refused.'),
    sources: [`${yaml} §5.1`],
    example: { bad: good.replace('10.0.1.2', '10.0.1.2 # \ufffd'), good },
  },
  {
    code: 'json/syntax',
    severity: 'error',
    title: tr('Text that is not valid JSON'),
    why: tr(
      'PD reads strict JSON: comments, trailing commas, single quotes and bare words make it refuse the whole file. Regionwise corrects the place for itself and checks the rest.',
    ),
    sources: [json],
    example: { bad: rules.replace('3}', '3,}'), good: rules, path: 'rules.json' },
  },
  {
    code: 'json/duplicate-key',
    severity: 'warning',
    title: tr('A key that occurs twice in a JSON object'),
    why: tr('PD’s decoder silently uses the last value; the first is lost.'),
    sources: [json],
    example: { bad: rules.replace('3}', '3, "count": 5}'), good: rules, path: 'rules.json' },
  },
];
