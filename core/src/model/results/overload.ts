/** When a resource counts as busy or overloaded, and how to say it. */
import { roleName } from '../../base/facts/roles';
import { type Language, type Message, message, type Template } from '../../base/messages/message';
import { percent } from './percent';
import { resourceNames } from './resource';
import type { FailureResult, Overload } from './results';

/** Above this share requests queue, whatever it is that is busy. */
export const busyShare = 0.8;

const needs: Template = {
  en: '{scope} needs {at} of its {resource}',
  'zh-cn': '{scope} {resource} 使用率达 {at}',
};

/** The resource that is furthest beyond its capacity; nothing where the rest carries the load. */
export function overloadOf({ overloaded }: Pick<FailureResult, 'overloaded'>): Overload | undefined {
  return overloaded.find(({ at }) => at > 1);
}

/** `TiDB needs 112.5 % of its CPU`. */
export function overloadMessage({ scope, resource, at }: Overload, language: Language): Message {
  return message(needs, {
    scope: roleName(scope),
    resource: message(resourceNames[resource]),
    at: percent(at, language),
  });
}
