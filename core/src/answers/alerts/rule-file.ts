/** Prints the alerts as a rule file of Prometheus, or as a PrometheusRule of Prometheus Operator. */

import { type Language, tr, translate } from '../../base/messages/message';
import { sanitizeLine } from '../../base/messages/sanitize';
import { stringText } from '../../base/text/edit/render';
import type { AlertRule, AlertsResult } from '../../model/results/size/alerts-result';

const title = tr('Prometheus alerts with this cluster’s own limits, written by `regionwise alerts`.');

const headers = {
  text: [
    title,
    tr('The file’s name must end in .rules.yml. Write it again when the nodes or the objectives change.'),
    tr('TiUP’s rule_dir and a TidbMonitor’s ruleConfigRef replace the stock rules, so copy those beside it.'),
  ],
  prometheusrule: [
    title,
    tr('Install it with `kubectl apply -f`. Write it again when the nodes or the objectives change.'),
    tr('Prometheus loads it only if its ruleSelector and ruleNamespaceSelector match this object.'),
  ],
};

/** `text` is Prometheus' own format. */
export type RuleFormat = keyof typeof headers;

/** TiUP and a TidbMonitor load only the files whose names end in `.rules.yml`. */
export const ruleFileNames = { text: 'regionwise.rules.yml', prometheusrule: 'regionwise-rules.yaml' };

/** Returns the text of the file. Its first comments name what is left out and what is assumed. */
export function printRuleFile(result: AlertsResult, language: Language, format: RuleFormat = 'text'): string {
  const { cluster, rules, labels, warnings = [], assumptions } = result;
  const comments = [...headers[format].map((line) => translate(line, language)), ...warnings, ...assumptions];
  const groups = [
    'groups:',
    `  - name: ${scalar(`regionwise-${cluster}`)}`,
    '    interval: 1m',
    '    rules:',
    ...rules.flatMap((rule) => ruleLines(rule, labels)).map((line) => `      ${line}`),
  ];
  return [
    ...comments.map((line) => `# ${sanitizeLine(line)}`),
    ...(format === 'text' ? groups : [...objectHead(result), ...groups.map((line) => `  ${line}`)]),
    '',
  ].join('\n');
}

/** Returns the lines before a PrometheusRule's groups. The manual of TiDB Operator 2 gives its PodMonitor the same label. */
function objectHead({ cluster, namespace }: AlertsResult): string[] {
  const words = cluster.toLowerCase().match(/[a-z\d]+/g) ?? [];
  return [
    'apiVersion: monitoring.coreos.com/v1',
    'kind: PrometheusRule',
    'metadata:',
    `  name: ${['regionwise', ...words].join('-')}`,
    ...(namespace ? [`  namespace: ${stringText(namespace)}`] : []),
    '  labels:',
    '    monitor: tidb-cluster',
    'spec:',
  ];
}

function ruleLines(rule: AlertRule, shared: AlertsResult['labels']): string[] {
  // TiDB's stock rules are routed by `level`, and most others by `severity`.
  const labels = { ...shared, level: rule.severity, severity: rule.severity };
  // Such characters occur only inside PromQL's strings, and YAML forbids them or reads them as line breaks.
  const expr = safeFromTiup(rule.expr).replace(/[\u007f-\u009f\u2028\u2029\ufeff]/g, escaped);
  return [
    `- alert: ${rule.alert}`,
    '  expr: |',
    ...expr.split('\n').map((line) => `    ${line}`),
    `  for: ${rule.for}`,
    '  labels:',
    // TiUP replaces a label's value only up to a space or a comma, and would leave the rest behind.
    ...Object.entries(labels).map(
      ([name, value]) => `    ${stringText(name)}: ${template(value).replace(/[ ,]/g, escaped)}`,
    ),
    '  annotations:',
    `    summary: ${template(rule.summary)}`,
    `    description: ${template(rule.description)}`,
    `    value: '{{ $value | printf "%.4g" }}'`,
  ];
}

/** Returns a Go template that prints exactly this text. Prometheus expands each label and annotation. */
function template(text: string): string {
  return scalar(text.replace(/\{{2,}/g, '{{`$&`}}'));
}

function scalar(text: string): string {
  return safeFromTiup(stringText(text));
}

/**
 * Escapes the space in `env: ` and `cluster: ` inside a quoted string, because TiUP replaces what follows them anywhere
 * in a rule file. Source: pingcap/tiup pkg/cluster/spec/monitoring.go, `initRules`.
 */
function safeFromTiup(text: string): string {
  return text.replace(/(?<=env:|cluster:) /g, escaped);
}

/** Returns the escape of a character, which is the same in YAML and in PromQL. */
function escaped(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
