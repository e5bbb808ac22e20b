import { nearest } from '../../base/findings/nearest';
import { tr } from '../../base/messages/message';
import { replaceWord } from '../../edits/label-edits';
import { safeFix } from '../messages';
import type { Rule } from '../rule';
import { scalarSetting } from '../settings';
import { disaggregatedNodes, tiflashModeByName } from './disaggregation';

export const unknownTiflashMode: Rule = {
  code: 'tiflash/mode',
  severity: 'error',
  onFragments: true,
  title: tr('An unknown TiFlash mode'),
  check: function* (cluster, context) {
    const checkedValues = new Set<unknown>();
    for (const instance of context.ofRole('tiflash')) {
      const scalar = scalarSetting(cluster, instance, 'flash.disaggregated_mode');
      const bucket = scalar?.text ? undefined : scalarSetting(cluster, instance, 'storage.s3.bucket');
      // A part of a cluster may get its mode from the shared settings of the whole. Beside nodes that have a mode,
      // `tiflash/mixed-architectures` reports the node.
      if (
        bucket?.text &&
        !cluster.fragment &&
        disaggregatedNodes(cluster, context).length === 0 &&
        !checkedValues.has(bucket)
      ) {
        checkedValues.add(bucket);
        yield { at: bucket, template: messages.missing, args: { id: instance.id } };
      }
      if (scalar === undefined || scalar.text === '' || scalar.template || checkedValues.has(scalar))
        continue;
      checkedValues.add(scalar);
      if (tiflashModeByName.has(scalar.text)) continue;
      const intendedMode = nearest(scalar.text, ['tiflash_write', 'tiflash_compute']);
      const args = { mode: scalar.text, meant: intendedMode ?? '' };
      yield {
        at: scalar,
        template: intendedMode === undefined ? messages.unknown : messages.misspelt,
        args,
        fixes:
          intendedMode === undefined
            ? []
            : safeFix(messages.rename, args, [replaceWord(scalar, scalar.text, intendedMode)]),
      };
    }
  },
};

const messages = {
  unknown: tr('{mode} is not a TiFlash mode: the node does not start. Use tiflash_write or tiflash_compute.'),
  misspelt: tr('{mode} is not a TiFlash mode: the node does not start. Did you mean {meant}?'),
  missing: tr(
    '{id} has a bucket in S3 but no flash.disaggregated_mode, so it does not start. Set tiflash_write or tiflash_compute, or remove the bucket.',
  ),
  rename: tr('Change it to {meant}'),
};
