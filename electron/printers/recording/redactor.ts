/**
 * Removes what is private from a printer's messages. It has to be safe for fields that nobody has seen, so it keeps
 * only what it recognises: the names of fields, small numbers, known words, a firmware's own states and codes,
 * and the few settings that drivers read.
 */
import { drain } from '#shared/domain/steps.ts';
import { describeField, type FieldKind } from './field-kinds.ts';
import { type Match, Placeholders } from './placeholders.ts';
import { isGeneric, isModelName, partsOf } from './vocabulary.ts';
import { commandsOf, holdsSettings, isHarmlessSetting } from './settings.ts';

/** What the workstation knows about the connection. */
export type PrivateValues = Readonly<{
  secret: string;
  url: string;
  identity: string | null;
  name: string | null;
}>;

type Field = ReturnType<typeof describeField>;
type Rule = (text: string) => Iterable<Match>;

const MAX_TEXT = 2000;
const MAX_DEPTH = 32;
/** A longer list of numbers is a picture or a file. */
const MAX_NUMBERS = 256;
const LARGE_NUMBER = 100_000;

const EXTENSION = /(\.(b?gcode|bgc|gco|g|3mf|ufp|stl|obj|step|png|jpe?g|qoi|mp4|avi|zip|cfg|conf|log))+$/i;
const FILE =
  /(?<![^\s"'/\\:=(])[^\s"'/\\:=(]+?(\.(b?gcode|bgc|gco|3mf|ufp|stl|step|png|jpe?g|mp4))+(?![a-z\d])/gi;
const URL_PATTERN = /(?<![a-z\d])[a-z][a-z\d]{1,15}:\/\/[^\s"'<>]*/gi;
const LABELLED_SECRET =
  /(?<=(pass(word|wd)?|pwd|secret|token|key|pin|ssid|user(name)?|\bvalue)["']? ?[=:] ?)("[^"]*"|'[^']*'|[^\s,;&]+)/gi;
const EMAIL = /(?<![\w.+-])[\w.+-]+@[\w.-]+/g;
const HOME = /(?<=[/\\](home|users)[/\\])[^\s/\\"']+/gi;
const OCTET = String.raw`(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)`;
const IPV4 = new RegExp(
  String.raw`(?<!\d\.?|\b[hs]w ver: ?)${OCTET}((\.${OCTET}){3}|(-${OCTET}){3}|(,${OCTET}){5})(?!\.?\d)`,
  'g',
);
const LOCAL_IPV4 = /^(10|100|127|169|172|192)\b/;
/** IPv6 and MAC addresses and fingerprints, but not a time of day. */
const COLON_HEX =
  /(?<![a-z\d])(?!\d\d?:\d\d:\d\d(?![:a-f\d]))(?=:*[\da-f])([\da-f]{0,4}:){2,}[\da-f]{0,4}(?![a-z\d])/gi;
const DOMAIN = /(?<![\w.-])([\w-]+\.)+(local|lan|home|internal|box|arpa|com|net|org|io|de)(?![\w.-]*\w)/gi;
/** A console that shows the moves would give away the part. */
const MOVE = /(?<=\bG[0-3] )[XYZEFIJ][-\d. XYZEFIJ]*/g;
const BLOB = /[\w+/=-]{48,}/g;
const TOKEN = /[^\0-/:-@[-`{-\xbf]+([_.+~'-]+[^\0-/:-@[-`{-\xbf]+)*/g;

/** Zero and the like mean "none", as in the tag of a spool without one. */
const isBlank = (value: string) => /^([\s0.:-]*|-1|N\/A|none|null|unknown)$/i.test(value);
const isPlainWord = (text: string) => /^[a-z]+[_ ]?\d*$/i.test(text) && isGeneric(text);
/** Unlike a word or a code, a key or a serial number has many digits or short parts. */
const looksRandom = (text: string) =>
  text.length > 40 ||
  /\d{11}|[\da-f]{12}/i.test(text) ||
  partsOf(text).filter((part) => part.length < 3).length > (/\.\d/.test(text) ? 12 : 5);

/** Undoes URL encoding, also if it was applied twice. */
function decode(text: string): string {
  const once = (encoded: string) =>
    encoded.replace(/(%[\da-f]{2})+/gi, (run) => Buffer.from(run.replaceAll('%', ''), 'hex').toString());
  return once(once(text)).normalize();
}

/** A rule that replaces the matches of `pattern`, except those for which `replace` returns null. */
const rule = (pattern: RegExp, replace: (match: string) => string | null): Rule =>
  function* (text) {
    // Most texts have no match, and `matchAll` is slow to begin.
    if (text.search(pattern) < 0) return;
    for (const { 0: match, index: start } of text.matchAll(pattern)) {
      const replacement = replace(match);
      if (replacement !== null) yield { start, end: start + match.length, replacement };
    }
  };

/** Each rule sees only what the earlier ones left, so that no placeholder is replaced again. */
function rewrite(text: string, [first, ...rest]: readonly Rule[]): string {
  if (first === undefined || text === '') return text;
  let result = '';
  let position = 0;
  for (const { start, end, replacement } of first(text)) {
    result += rewrite(text.slice(position, start), rest) + replacement;
    position = end;
  }
  return result + rewrite(text.slice(position), rest);
}

function memoise<T>(cache: Map<string, T>, key: string, compute: () => T): T {
  const value = cache.get(key) ?? compute();
  cache.set(key, value);
  return value;
}

/**
 * Pass a whole recording through once and discard the results, then call `restart` and pass it through again. A name
 * is then also removed from the messages before the one that showed it to be a name.
 */
export class Redactor {
  readonly #placeholders = new Placeholders();
  readonly #secrets: readonly string[];
  readonly #fields = new Map<string, Field>();
  readonly #results = new Map<string, string>();
  /** Finds the key and the identity even inside other words, and in other encodings. */
  readonly #known: Rule;

  constructor({ secret, url, identity, name }: PrivateValues) {
    const placeholders = this.#placeholders;
    // A secret may be USER:PASSWORD.
    this.#secrets = [secret, ...secret.split(/:(.*)/)].filter((part) => part !== '');
    for (const part of this.#secrets) placeholders.learn('secret', part, true);
    // The first characters of a serial number name the model.
    if (identity !== null && /^[\dA-Z]{12,24}$/.test(identity))
      placeholders.assign(identity, `${identity.slice(0, 3)}SERIAL000001`);
    if (identity !== null) placeholders.learn('id', identity);
    if (name !== null) placeholders.learn('name', name);
    this.#url(url);
    const spellings = [...this.#secrets, identity ?? '']
      .filter((value) => value.length > 3 && !isGeneric(value))
      .flatMap((value) => [
        value,
        ...(['base64', 'hex'] as const).map((to) => Buffer.from(value).toString(to)),
      ])
      .map((value) => value.replace(/=+$/, '').replace(/\W/g, '\\$&'));
    this.#known = rule(new RegExp(spellings.join('|') || '(?!)', 'gi'), (match) =>
      placeholders.for('secret', match),
    );
  }

  restart(): void {
    this.#results.clear();
  }

  /** Redacts a JSON value, which is the field `name` of the field `parent`. It yields often, because one can be large. */
  *steps(
    value: unknown,
    name = '',
    parent = '',
    inherited?: Field,
    depth = 0,
    inSettings = false,
  ): Generator<undefined, unknown> {
    const field = inherited ?? memoise(this.#fields, `${parent}\n${name}`, () => describeField(parent, name));
    const isSetting = inSettings || (depth > 0 && holdsSettings(parent, name));
    if (isSetting && typeof value !== 'object' && !isHarmlessSetting(name)) {
      // A key or a name is still learned, since it may turn up in a message.
      yield* this.steps(value, '', '', field);
      return name.endsWith('gcode') && typeof value === 'string'
        ? this.#string(commandsOf(value), 'text')
        : null;
    }
    if (typeof value === 'number') return this.#number(value, field);
    if (typeof value === 'string') {
      yield;
      // In a database, `key` is the name of an entry.
      const isEntryName = name === 'key' && /^[a-z]+(_[a-z]+)+$/.test(value) && isGeneric(value);
      return this.#string(value, isEntryName ? 'text' : field.kind);
    }
    if (typeof value !== 'object' || value === null) return value;
    if (depth > MAX_DEPTH) return null;
    yield;
    if (Array.isArray(value)) {
      if (field.kind === 'picture') return [];
      if (!isSetting && value.every((item) => typeof item === 'number')) return this.#numbers(value, field);
      const items = [];
      for (const item of value)
        items.push(yield* this.steps(item, name, parent, field, depth + 1, isSetting));
      return items;
    }
    const passedOn = field.kind === 'secret' || field.kind === 'picture' ? field : undefined;
    const entries: [string, unknown][] = [];
    for (const [key, item] of Object.entries(value)) {
      // A gap in the numbers of messages tells a driver that it has missed one.
      const isCounter = depth === 0 && key === 'id' && typeof item === 'number' && 'method' in value;
      const redacted = isCounter ? item : yield* this.steps(item, key, name, passedOn, depth + 1, isSetting);
      entries.push([
        this.#string(key, field.hasNamedEntries ? 'path' : isSetting ? 'setting' : 'field'),
        redacted,
      ]);
    }
    return Object.fromEntries(entries);
  }

  /** Like `steps`, for a small value. */
  value(value: unknown, name = ''): unknown {
    return drain(this.steps(value, name));
  }

  /** Redacts a path that a driver asked for, or an MQTT topic. The result is not URL-encoded. */
  path(path: string): string {
    const [, route = '', query = ''] = /^([^?]*)\??(.*)$/s.exec(path) ?? [];
    const segments = route
      .split('/')
      .map((segment) => this.#string(segment, /^([a-z_]+\d?|\d+)$/.test(segment) ? 'field' : 'path'));
    const pairs = [...new URLSearchParams(query)].map(
      ([name, value]) => this.#string(name, 'field') + (value && `=${this.value(value, name) as string}`),
    );
    return segments.join('/') + (pairs.length === 0 ? '' : `?${pairs.join('&')}`);
  }

  #numbers(values: readonly number[], field: Field): number[] {
    const joined = values.join('.');
    if (values.length > MAX_NUMBERS || (values.length === 4 && /^(10|172|192\.168)\./.test(joined)))
      return [];
    if (field.kind !== 'id' || isBlank(joined)) return values.map((value) => this.#number(value, field));
    // An id in bytes, such as a tag's, becomes other bytes.
    const count = Number(this.#placeholders.for('id', values.join('').replace(/\D/g, '')));
    return values.map((_, index) => (index < 3 ? (count >> (8 * index)) & 0xff : 0));
  }

  #number(value: number, { kind, isMeasurement }: Field): number {
    const isPrivate =
      kind === 'secret' || kind === 'id' || kind === 'host'
        ? value !== 0 && value !== -1
        : Number.isInteger(value) && Math.abs(value) >= LARGE_NUMBER && !isMeasurement;
    if (!isPrivate && !(value > 999 && this.#secrets.includes(String(value)))) return value;
    return Number(this.#placeholders.learn('id', String(value).replace(/\D/g, ''))) || 1;
  }

  #string(value: string, kind: FieldKind): string {
    if (value.length > MAX_TEXT) return `${this.#string(value.slice(0, MAX_TEXT), kind)}…`;
    return memoise(this.#results, `${kind} ${value}`, () =>
      isBlank(value) ? value : this.#redact(value, kind),
    );
  }

  #redact(value: string, kind: FieldKind): string {
    const text = decode(value);
    switch (kind) {
      case 'picture':
        return '<picture>';
      case 'secret':
      case 'id':
        return this.#placeholders.learn(kind, text);
      case 'host':
        return text.includes('://') ? this.#url(text) : this.#placeholders.learn(kind, text);
      case 'name':
      case 'path':
        return /^\w+:\/\/|^\/\S*\?/.test(text) ? this.#url(text) : this.#name(text, kind === 'path');
      case 'field': {
        // Klipper's field names have the form `TYPE NAME`.
        const [, type = '', name = ''] = /^([a-z_]\w*(?= |$))?(.*)$/s.exec(text) ?? [];
        return this.#text(type, 'code') + this.#text(name, 'field');
      }
      case 'setting':
        return isHarmlessSetting(text) ? text : this.#text(text, 'field');
      case 'word':
        return this.#text(text, 'field');
      case 'hex':
        return /^#?[\da-f]{1,20}$/i.test(text)
          ? rewrite(text, [this.#known, (rest) => this.#placeholders.find(rest, false)])
          : this.#text(text, 'text');
      case 'code':
        return this.#text(text, /\s/.test(text) ? 'field' : 'code');
      case 'model':
        return this.#text(text, 'model');
      case 'text':
        return /^#[\da-f]{6}(ff)?$/i.test(text) ? text : this.#text(text, 'text');
    }
  }

  /** Replaces each part of a path, and keeps a file's extension. */
  #name(path: string, mayBeWord: boolean, isRoute = false): string {
    const segments = path.split(/([/\\])/);
    return segments
      .map((segment, index) => {
        const isFolder = index < segments.length - 1;
        const isUser = /^(home|users)$/i.test(segments[index - 2] ?? '');
        if (/^([/\\.]*|plate_\d+\.gcode)$/.test(segment)) return segment;
        if ((mayBeWord || isFolder) && !isUser && (isPlainWord(segment) || /^\d{1,3}$/.test(segment)))
          return this.#secrets.includes(segment) ? this.#placeholders.for('secret', segment) : segment;
        // A URL's first parts are the server's words, which are also the names of fields.
        if (isRoute && isFolder && !isUser) return this.#placeholders.for('name', segment);
        const [extension = ''] = EXTENSION.exec(segment) ?? [];
        const stem = segment.slice(0, segment.length - extension.length);
        return this.#placeholders.learn(extension === '' ? 'name' : 'file', stem) + extension;
      })
      .join('');
  }

  #url(url: string): string {
    const [, scheme = '', login = '', host = '', port = '', path = '', query = ''] =
      /^(?:(\w+):\/\/(?:([^/]*)@)?(\[[^\]]*\]|[^/:?]*)(:\d{1,5}(?!\d))?)?([^?]*)\??(.*)$/s.exec(url) ?? [];
    for (const part of login.split(':')) this.#placeholders.learn('secret', part);
    const isOwn = /^(|localhost|127\.0\.0\.1|\[::1\])$/.test(host);
    const origin = `${this.#text(scheme, 'code')}://${isOwn ? host : this.#placeholders.learn('host', host)}${port}`;
    // A camera may take its password in any parameter.
    const hiddenQuery = query && `?${this.#placeholders.for('secret', query)}`;
    return (scheme && origin) + this.#name(path, true, true) + hiddenQuery;
  }

  /**
   * @param level `code` keeps unknown words. `field` does not, and `text` also removes the names that consist of
   *   known words, which in a state or a field's name would be a coincidence. `model` keeps only makers and models.
   */
  #text(text: string, level: 'code' | 'field' | 'text' | 'model'): string {
    const placeholders = this.#placeholders;
    const host = (match: string) => placeholders.learn('host', match);
    const isKnown = level === 'model' ? isModelName : isGeneric;
    const keeps = (match: string) => isKnown(match) || (level === 'code' && !looksRandom(match));
    const unknown = (match: string) => (keeps(match) ? null : placeholders.for('text', match));
    return rewrite(text, [
      rule(URL_PATTERN, (match) => this.#url(match)),
      rule(EMAIL, (match) => placeholders.learn('name', match)),
      this.#known,
      rule(LABELLED_SECRET, (match) => placeholders.for('secret', match)),
      rule(HOME, (match) => placeholders.learn('name', match)),
      // A version can look like an address.
      rule(IPV4, (match) => (level === 'code' && !LOCAL_IPV4.test(match) ? null : host(match))),
      rule(COLON_HEX, host),
      (rest) => placeholders.find(rest, level === 'text'),
      rule(FILE, (match) => this.#name(match, false)),
      rule(DOMAIN, (match) => placeholders.for('host', match)),
      rule(MOVE, () => '<move>'),
      rule(BLOB, unknown),
      rule(TOKEN, unknown),
    ]);
  }
}
