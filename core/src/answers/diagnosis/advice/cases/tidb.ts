import { message, type Template } from '../../../../base/messages/message';
import type { Case } from '../advice';

const said = {
  start: { en: 'Bring back TiDB: no TiDB server is left.', 'zh-cn': '恢复 TiDB：已没有可用的 TiDB server。' },
} satisfies Record<string, Template>;

export const tidb: Case = ({ trouble, tools }) =>
  trouble.tidbLost ? [{ title: message(said.start), commands: tools.startTidb() }] : [];
