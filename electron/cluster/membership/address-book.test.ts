import { describe, expect, it } from 'vitest';
import { AddressBook } from './address-book.ts';

const at = (host: string, port = 7100) => ({ host, port });

it('trusts a host only from the roster or from a connection with a member', () => {
  const book = new AddressBook();
  book.replace('roster', [['b', [at('10.0.0.1')]]]);
  book.set('connected', 'b', at('10.0.0.2'));
  book.replace('seen', [['b', [at('10.0.0.3')]]]);
  book.set('reported', 'b', at('10.0.0.4'));
  book.set('connected', 'removed', at('10.0.0.5'));
  expect([1, 2, 3, 4, 5].filter((n) => book.isMembersHost(`10.0.0.${n}`))).toEqual([1, 2]);
});

describe('AddressBook.peers', () => {
  it('orders addresses by source: last connection, hint, discovery, roster', () => {
    const book = new AddressBook();
    book.replace('roster', [['b', [at('10.0.0.1'), at('10.0.0.2')]]]);
    book.replace('seen', [['b', [at('10.0.0.2'), at('10.0.0.3')]]]);
    expect(book.peers(['b'])[0]?.addresses[0]).toEqual(at('10.0.0.2'));
    book.set('connected', 'b', at('10.0.0.4'));
    book.set('reported', 'b', at('10.0.0.5'));
    const [peer] = book.peers(['b']);
    expect(peer?.addresses.map(({ host }) => host)).toEqual([
      '10.0.0.4',
      '10.0.0.5',
      '10.0.0.2',
      '10.0.0.3',
      '10.0.0.1',
    ]);
  });

  it('drops an address that its source no longer lists', () => {
    const book = new AddressBook();
    book.replace('seen', [['b', [at('10.0.0.3')]]]);
    expect(book.peers(['b'])).toEqual([{ id: 'b', addresses: [at('10.0.0.3')] }]);
    book.replace('seen', []);
    expect(book.peers(['b'])).toEqual([{ id: 'b', addresses: [] }]);
  });

  it('excludes the current addresses of this node', () => {
    const book = new AddressBook();
    const advertised = [at('172.17.0.1'), at('172.17.0.1', 7101)];
    book.replace('roster', [['b', advertised]]);
    book.setOwnAddresses([at('172.17.0.1')]);
    expect(book.peers(['b'])[0]?.addresses).toEqual([at('172.17.0.1', 7101)]);
    book.setOwnAddresses([at('10.0.0.1')]);
    expect(book.peers(['b'])[0]?.addresses).toEqual(advertised);
  });

  it('limits the number of addresses per peer', () => {
    const book = new AddressBook();
    book.replace('seen', [['b', Array.from({ length: 100 }, (_, n) => at('10.0.0.9', n + 1))]]);
    expect(book.peers(['b'])[0]?.addresses).toHaveLength(12);
  });
});
