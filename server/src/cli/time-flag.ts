import { type Message, message, type Template } from '#core/base/messages/message';
import { parseQuantity } from '#core/base/units/parse-quantity';
import { type Call, type Refusal, refuse } from './command';

const said = {
  notATime: {
    en: '--{flag} is a time like {example}, not "{value}"{near}',
    'zh-cn': '--{flag} 应为时间，例如 {example}，而不是“{value}”{near}',
  },
  near: { en: '. Did you mean {near}?', 'zh-cn': '。您是指 {near} 吗？' },
} as const;

/** The milliseconds that a flag gives; nothing where it is not there. */
export function timeOf(
  { flags, language }: Pick<Call, 'flags' | 'language'>,
  flag: string,
  example: Template = { en: '45min or 6 h', 'zh-cn': '45min 或 6 h' },
): number | Refusal | undefined {
  const value = flags.text(flag);
  if (value === undefined) return undefined;
  const parsed = parseQuantity(value, 'duration');
  if (parsed.ok && parsed.value.mid >= 0) return parsed.value.mid;
  const near = parsed.ok ? undefined : parsed.problem.suggestions[0];
  return refuse(notATime(flag, value, near, example[language], language));
}

function notATime(
  flag: string,
  value: string,
  near: string | undefined,
  example: string,
  language: Call['language'],
): Message {
  const hint = near === undefined ? '' : said.near[language].replace('{near}', near);
  return message(said.notATime, { flag, value, example, near: hint });
}
