/**
 * Models TiDB's checks at start-up that go beyond the type, the words and the bounds of one key. Those are checked from
 * the catalogue of known keys. Sources: pingcap/tidb, Config.Valid; blacktear23/go-proxyprotocol, NewLazyListener.
 */
import { tr } from '../../../base/messages/message';
import { isCidr } from '../../../base/text/ip-addresses';
import { asScalar, asSequence } from '../../../base/text/tree/walk';
import { decodeConfigScalar, isPlaceholder } from '../value';
import { type ConfigCheck, must, refusedIf, refusesToStart } from './check';
import { flagOf, numberOf, settingTextOf, statedKeys } from './in-force';
import { constantTerm } from './terms';

const messages = {
  label: refusesToStart(tr('{key} must be a text, so it needs quotes')),
  noEngine: refusesToStart(tr('isolation-read.engines must name at least one engine')),
  network: refusesToStart(tr('“{text}” is neither an address nor a network such as 10.0.1.0/24')),
  noAutoscaler: refusesToStart(tr('use-autoscaler needs autoscaler-addr')),
  tinyTransactions: tr('{key} is in bytes, so TiDB refuses every write of more than {value} bytes.'),
};

const outOfRange = 'config/out-of-range';

/** TiDB's labels are a map of texts. */
const labelsAreTexts: ConfigCheck = {
  keys: ['labels.'],
  code: 'config/wrong-type',
  judge: (values) => {
    const key = statedKeys(values, ['labels.']).find((label) => {
      const scalar = asScalar(values.stated.get(label)?.value);
      return scalar && !isPlaceholder(scalar) && decodeConfigScalar(scalar, values.config).type !== 'string';
    });
    return key === undefined ? undefined : { template: messages.label, args: { key }, keys: [key] };
  },
};

/** Returns true for an IP address with an optional length of its prefix. */
const isNetwork = (text: string) => isCidr(text) || isCidr(`${text}/0`);

const networksKey = 'proxy-protocol.networks';

const networksAreValid: ConfigCheck = {
  keys: [networksKey],
  code: outOfRange,
  judge: (values) => {
    const networks = settingTextOf(values, networksKey) ?? '';
    const items = networks === '' || networks === '*' ? [] : networks.split(',');
    const text = items.map((item) => item.trim()).find((item) => !isNetwork(item));
    return text === undefined ? undefined : { template: messages.network, args: { text } };
  },
};

/** Returns a check that warns about a limit of under 1 MiB, which was probably meant in another unit. */
function notTiny(key: string): ConfigCheck {
  return {
    keys: [key],
    code: outOfRange,
    judge: (values) => {
      const value = numberOf(values, key);
      return value > 0 && value < 2 ** 20
        ? { template: messages.tinyTransactions, args: { key, value }, severity: 'warning' }
        : undefined;
    },
  };
}

export const tidbChecks: readonly ConfigCheck[] = [
  labelsAreTexts,
  {
    ...refusedIf(
      ['isolation-read.engines'],
      ({ stated }) => asSequence(stated.get('isolation-read.engines')?.value)?.items.length === 0,
      messages.noEngine,
    ),
    code: outOfRange,
  },
  {
    ...must('performance.stats-load-concurrency', '>=', constantTerm(1)),
    until: ['v8.2.0'],
    code: outOfRange,
  },
  refusedIf(
    ['use-autoscaler', 'disaggregated-tiflash', 'autoscaler-addr'],
    (values) =>
      flagOf(values, 'use-autoscaler') === true &&
      flagOf(values, 'disaggregated-tiflash') === true &&
      values.stated.has('autoscaler-addr') &&
      settingTextOf(values, 'autoscaler-addr') === '',
    messages.noAutoscaler,
  ),
  notTiny('performance.txn-total-size-limit'),
  notTiny('performance.txn-entry-size-limit'),
  networksAreValid,
];
