import { describe, expect, it } from 'vitest';
import { clearPlate, connect, CONNECTED_SETUP, fileJob, nozzle, reportsOf } from '../testing/connected.ts';
import { printer, ShopFixture } from '../testing/shop-fixture.ts';
import { recognise } from './identity.ts';
import { type Marks, NO_MARKS } from '../machines/schema.ts';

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
    printers.forEach((identity, index) => shop.do(reportsOf(shop, `P${index + 1}`).identify(identity)));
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

  it('holds all of them after one has restarted, until a person confirms', () => {
    const { shop, each } = setUp(described({}), described({}), described({}, 'unique'));
    const start = { type: 'job.start', id: 'J', printer: 'P1', anyway: true, cleared: true } as const;
    shop.do({ type: 'printer.edit', id: 'P1', autoDispatch: true }, clearPlate(shop, 'P1'));
    shop.do(reportsOf(shop, 'P2').assign('node-2'), { type: 'printer.restarted', printer: 'P3' });
    expect(each('identityInDoubt')).toEqual([false, false, false]);

    shop.do({ type: 'printer.restarted', printer: 'P2' }).try(clearPlate(shop, 'P1'));
    expect(each('identityInDoubt')).toEqual([true, true, false]);
    const dispatch = { type: 'job.dispatch', id: 'J', printer: 'P1', after: null, decision: 'next' } as const;
    expect(shop.try(dispatch).ok).toBe(false);
    expect(shop.refusal(start)).toMatchObject({ params: { reasons: [{ code: 'identityInDoubt' }] } });
    shop.do({ type: 'printer.recognise', id: 'P1' });
    expect(each('identityInDoubt')).toEqual([false, true, false]);
    expect(shop.try(dispatch).ok).toBe(true);
  });

  it('stops an upload when another goes unobserved, and confirms all at once', () => {
    const { shop, each } = setUp(described({}, null), described({}, null), described({}, null));
    shop.do({ type: 'job.start', id: 'J', printer: 'P1' });
    const observedBy = { workstation: 'node-1', uptimeMs: 0 };
    shop.do({ type: 'printer.observe', seen: [], lost: ['P3'], at: 0, observedBy });
    expect(shop.try(reportsOf(shop, 'P1').advance('starting')).ok).toBe(false);
    shop.do({ type: 'printer.recognise', id: 'P2', all: true });
    expect(each('identityInDoubt')).toEqual([false, false, false]);
  });

  it('keeps all that is known, and a running print, at an address where the printer proved itself', () => {
    const { shop } = setUp(described({ name: 'a' }));
    shop.do(connect('P1', { secret: { id: 'printer.1', keyId: '0'.repeat(64), ciphertext: 'AAAA' } }));
    shop.do(reportsOf(shop, 'P1').machine({ nozzles: [nozzle(400)] }));
    shop.do({ type: 'job.start', id: 'J', printer: 'P1' }).do(reportsOf(shop, 'P1').advance('starting'));
    const { url, revision, generation, ...known } = shop.printer('P1').connection!;
    shop.do(connect('P1', { url: 'elsewhere', provenAt: revision }));
    expect(shop.printer('P1').connection).toMatchObject({ ...known, url: 'http://elsewhere' });
    expect(shop.do(reportsOf(shop, 'P1').end('done')).job('J').status).toBe('Done');
  });

  it('refuses a proof that was made before the connection last changed', () => {
    const { shop } = setUp(described({}));
    const provenAt = shop.printer('P1').connection?.revision;
    shop.do(connect('P1', { url: 'elsewhere' }));
    expect(shop.refusal(connect('P1', { url: 'third', provenAt }))).toMatchObject({ code: 'notSamePrinter' });
  });
});
