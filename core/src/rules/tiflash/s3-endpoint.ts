/** Reports an S3 endpoint of TiFlash that is not a URL of the form `https://host`. */

import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import { choiceFix } from '../messages';
import type { Fix, Rule } from '../rule';
import { disaggregatedNodes, settingPairsOf } from './disaggregation';

export const s3Endpoint: Rule = {
  code: 'tiflash/s3-endpoint',
  severity: 'error',
  onFragments: true,
  title: tr('The S3 endpoint is not a URL'),
  check: function* (cluster, context) {
    for (const pair of settingPairsOf(cluster, disaggregatedNodes(cluster, context), 'storage.s3.endpoint')) {
      const scalar = asScalar(pair.value);
      // Braces or angle brackets mark a placeholder, which `tiflash/s3-placeholder` reports.
      if (scalar === undefined || scalar.text === '' || scalar.template || /[{}<>]/.test(scalar.text))
        continue;
      const isServiceUrl = /^https?:\/\/[^/\s]+\/?$/i.test(scalar.text);
      if (isServiceUrl) continue;
      const isBareHost = /^[\w.-]+(:\d+)?\/?$/.test(scalar.text);
      if (isBareHost) {
        yield {
          at: scalar,
          severity: 'warning',
          template: messages.noScheme,
          args: { endpoint: scalar.text },
          fixes: ['https', 'http'].flatMap((scheme) => addSchemeFix(scalar, scheme)),
        };
      } else {
        yield { at: scalar, template: messages.noUrl, args: { endpoint: scalar.text } };
      }
    }
  },
};

const messages = {
  noScheme: tr(
    'The S3 endpoint {endpoint} has no scheme. Write https://{endpoint}, or http:// within a private network.',
  ),
  noUrl: tr(
    'The S3 endpoint {endpoint} is not the address of a service: write http://ADDRESS or https://ADDRESS, without bucket and path.',
  ),
};

/** Returns a fix that inserts the scheme, inside the quotes if the value has any. */
function addSchemeFix(scalar: ScalarNode, scheme: string): Fix[] {
  const from = scalar.from + (scalar.style === 'plain' ? 0 : 1);
  const edit = { at: { block: scalar.block, from, to: from }, newText: `${scheme}://` };
  return choiceFix(tr('Put {scheme}:// before it'), { scheme }, [edit]);
}
