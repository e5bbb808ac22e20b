import { type Arguments, type Message, message, type Template } from '../../base/messages/message';

/** Offsets into the text of an expression, from 0. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** What is wrong with an expression, and where. */
export interface FormulaProblem extends Span {
  readonly message: Message;
}

export function problem(at: Span, template: Template, args: Arguments = {}): FormulaProblem {
  return { from: at.from, to: at.to, message: message(template, args) };
}

export const messages = {
  empty: { en: 'Expected an expression', 'zh-cn': '此处应为表达式' },
  tooLong: {
    en: 'The expression has more than {limit} characters',
    'zh-cn': '表达式超过 {limit} 个字符',
  },
  character: {
    en: '“{text}” has no place in a formula; it may hold numbers with units, names, + - * / ^, \
comparisons, ? : and the functions {functions}',
    'zh-cn': '公式中不能出现“{text}”；可用带单位的数字、名称、+ - * / ^、比较运算、? : 以及函数 {functions}',
  },
  unexpected: {
    en: '“{text}” is not expected here; a value or an operator is missing',
    'zh-cn': '此处不应出现“{text}”：缺少值或运算符',
  },
  endsEarly: {
    en: 'The expression ends too early; a value, “)” or “:” is missing',
    'zh-cn': '表达式不完整：缺少值、“)”或“:”',
  },
  unknownFunction: {
    en: 'There is no function {name}; the functions are {functions}',
    'zh-cn': '没有函数 {name}；可用函数为 {functions}',
  },
  arity: {
    en: '{name} takes {wanted}, not {got} values',
    'zh-cn': '{name} 需要 {wanted} 个值，而不是 {got} 个',
  },
  exponent: {
    en: 'An exponent is a whole number from -64 to 64, as written',
    'zh-cn': '指数必须是 -64 到 64 之间的整数字面量',
  },
  unitPower: {
    en: 'Put parentheses round the value: it is not clear what the power is of',
    'zh-cn': '请用括号括起该值：无法确定乘方的对象',
  },
  unknownName: { en: 'There is no formula or input named {name}', 'zh-cn': '没有名为 {name} 的公式或输入' },
  unknownNameNear: {
    en: 'There is no formula or input named {name}; did you mean {near}?',
    'zh-cn': '没有名为 {name} 的公式或输入；是否应为 {near}？',
  },
  mixed: {
    en: '{left} and {right} cannot be combined by {operator}',
    'zh-cn': '{left} 与 {right} 不能用 {operator} 运算',
  },
  truth: {
    en: 'A comparison is not a value; use it before ? :',
    'zh-cn': '比较结果不是数值；请放在 ? : 之前',
  },
  noTruth: { en: 'A condition needs a comparison before ?', 'zh-cn': '条件表达式的 ? 之前需要比较运算' },
  root: { en: 'There is no square root of {unit}', 'zh-cn': '无法对 {unit} 开平方' },
  result: {
    en: 'The formula {name} must be {wanted}, and this is {got}',
    'zh-cn': '公式 {name} 的量纲为 {wanted}，而此处为 {got}',
  },
  cycle: { en: 'The formulas {names} depend on each other', 'zh-cn': '公式 {names} 循环引用' },
} as const satisfies Readonly<Record<string, Template>>;
