import { describe, expect, it } from 'vitest';
import { connect, CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { printer, ShopFixture } from '../testing/shop-fixture.ts';
import { type Marks, NO_MARKS, recognise } from './identity.ts';

const described = (marks: Partial<Marks>, identity: string | null = 'clone') => ({
  identity,
  marks: { ...NO_MARKS, ...marks },
});

describe('recognise', () => {
  const pi = { name: 'a', board: '1', macs: ['wifi'], instance: 'one.cfg' };

  it.each<[string, Partial<Marks>, string]>([
    ['a new host name', { name: 'b' }, 'same'],
    ['Ethernet instead of Wi-Fi', { macs: ['wire'] }, 'same'],
    ['a server that says less', { name: null, board: null, macs: [] }, 'same'],
    ['another computer with the same name', { board: '2', macs: ['other'] }, 'other'],
    ['a board with the same serial number', { name: 'b', macs: ['other'] }, 'other'],
    ['another name, and no hardware to vouch for it', { name: 'b', board: null, macs: [] }, 'other'],
    ['another instance on the same computer', { instance: 'two.cfg' }, 'other'],
  ])('judges %s', (_, change, verdict) => {
    expect(recognise(described(pi), described({ ...pi, ...change }), [])).toBe(verdict);
  });

  it('never takes a printer that fits another record', () => {
    const other = described({ ...pi, name: 'b' });
    expect(recognise(described(pi), other, [other])).toBe('other');
    expect(recognise(described({}, null), other, [other])).toBe('other');
    expect(recognise(described(pi), described({ ...pi, name: null }), [other])).toBe('unclear');
    expect(recognise(other, other, [other])).toBe('same');
  });
});

describe('lookalikes', () => {
  function setUp(...printers: ReturnType<typeof described>[]) {
    const shop = new ShopFixture().do(...CONNECTED_SETUP, printer('P3'), connect('P3'), fileJob('J'));
    printers.forEach((one, index) => shop.do(reportsOf(shop, `P${index + 1}`).identify(one)));
    const each = <K extends 'lookalikes' | 'identityInDoubt'>(field: K) =>
      ['P1', 'P2', 'P3'].map((id) => shop.printer(id).connection?.[field]);
    return { shop, each };
  }

  it.each(['clone', null])(
    'warns of printers with the identity %s until something tells them apart',
    (id) => {
      const { shop, each } = setUp(described({}, id), described({ name: 'b' }, id));
      expect(each('lookalikes')).toEqual([['P2'], ['P1'], []]);
      shop.do(reportsOf(shop, 'P1').identify(described({ name: 'a' }, id)));
      expect(each('lookalikes')).toEqual([[], [], []]);
    },
  );

  it('ends the warning when the other is disconnected', () => {
    const { shop, each } = setUp(described({}), described({}));
    shop.do({ type: 'printer.disconnect', id: 'P2' });
    expect(each('lookalikes')).toEqual([[], undefined, []]);
  });

  it('refuses a proof that was made before the connection last changed', () => {
    const { shop } = setUp(described({}));
    const provenAt = shop.printer('P1').connection?.revision;
    shop.do(connect('P1', { url: 'elsewhere' }));
    expect(shop.refusal(connect('P1', { url: 'third', provenAt }))).toMatchObject({ code: 'notSamePrinter' });
  });
});
