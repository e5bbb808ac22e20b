import { tr } from '../../base/messages/message';
import { resolve } from '../../base/text/tree/walk';
import type { Rule } from '../rule';
import { disaggregatedNodes, settingPairsOf } from './disaggregation';

const s3Keys = ['endpoint', 'bucket', 'root', 'access_key_id', 'secret_access_key'] as const;

export const s3Placeholder: Rule = {
  code: 'tiflash/s3-placeholder',
  severity: 'error',
  onFragments: true,
  title: tr('A placeholder left in the S3 settings'),
  check: function* (cluster, context) {
    const nodes = disaggregatedNodes(cluster, context);
    for (const key of s3Keys) {
      for (const pair of settingPairsOf(cluster, nodes, `storage.s3.${key}`)) {
        const value = resolve(pair.value);
        if (value === undefined) continue;
        // A placeholder looks like `{bucket}` or `<bucket>`. An expression of a template engine is not reported.
        if (value.kind === 'scalar' && (value.template || !/\{[^{}]*\}|<[^<>]*>/.test(value.text))) continue;
        yield {
          at: value,
          template: value.kind === 'scalar' ? messages.text : messages.mapping,
          args: { key: `storage.s3.${key}` },
        };
      }
    }
  },
};

const messages = {
  text: tr('{key} still holds a placeholder of an example. Fill it in.'),
  mapping: tr(
    '{key} must be a string, and this is not: braces without quotes make a mapping. Fill in the placeholder.',
  ),
};
