/** The verdict on a play in one line, for the terminal, the report and the editor. */
import type { Language, Template } from '../../base/messages/message';
import type { SimulateResult } from './results';

const said = {
  serves: { en: 'Service returns by itself.', 'zh-cn': '服务可自行恢复。' },
  returns: { en: 'Service returns when the failure is over.', 'zh-cn': '故障结束后服务恢复。' },
  unnoticed: { en: 'Service is not interrupted.', 'zh-cn': '服务不会中断。' },
  stands: { en: 'Service does not return by itself.', 'zh-cn': '服务无法自行恢复。' },
  overloaded: { en: 'The nodes that are left cannot carry the load.', 'zh-cn': '剩余节点无法承载负载。' },
  open: { en: 'An operation does not end.', 'zh-cn': '有操作未能完成。' },
  unexpected: { en: 'An expectation is not met.', 'zh-cn': '有期望未满足。' },
  misses: {
    en: 'Service returns by itself, but an objective is missed.',
    'zh-cn': '服务可自行恢复，但未达到某项目标。',
  },
} satisfies Record<string, Template>;

/** Names the worst that is true of the play. */
export function playVerdict(result: SimulateResult, language: Language): string {
  return said[kindOf(result)][language];
}

function kindOf({
  client,
  unavailable,
  load,
  operations,
  expect,
  verdict,
  healsMs,
}: SimulateResult): keyof typeof said {
  if (client.recoveredMs === null || (unavailable.at(-1)?.share ?? 0) > 0) return 'stands';
  if (load.some(({ peak }) => peak > 1)) return 'overloaded';
  if (operations.some(({ endsMs }) => endsMs === null)) return 'open';
  if (expect.some(({ ok }) => !ok)) return 'unexpected';
  if (!verdict.ok) return 'misses';
  if (client.recoveredMs.high === 0) return 'unnoticed';
  return healsMs !== undefined && client.recoveredMs.low >= healsMs ? 'returns' : 'serves';
}
