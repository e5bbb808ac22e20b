/** Files that TiUP takes from the control machine are named by absolute paths. */

import { concat } from '../../../base/collections/concat';
import { rememberedEach } from '../../../base/collections/remembered';
import { type EffectiveInstance, placeOf, textOf } from '../../../input/formats/tiup/effective';
import type { Refusal, Validator } from './refusal';

const messages = {
  en: '“{field}” is “{path}”, which is not an absolute path, so TiUP refuses the file. Write the whole \
path on the machine that runs TiUP, beginning with “/”.',
  'zh-cn': '“{field}”的值“{path}”不是绝对路径，TiUP 会拒绝此文件。请写出中控机上的完整路径，以“/”开头。',
} as const;

const fields = ['rule_dir', 'dashboard_dir', 'config_file'];

const eachInstance = rememberedEach<EffectiveInstance, readonly Refusal[]>();

export const relativePaths: Validator = ({ instances }) => concat(eachInstance(instances, '', refusalsOf));

function refusalsOf(instance: EffectiveInstance): Refusal[] {
  return fields.flatMap((field) => {
    const path = textOf(instance.values, field);
    if (path === '' || path.startsWith('/')) return [];
    return { kind: 'relative-path', at: placeOf(instance, field), template: messages, args: { field, path } };
  });
}
