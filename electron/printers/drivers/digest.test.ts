import { describe, expect, it } from 'vitest';
import { answerChallenge, parseChallenge } from './digest.ts';

// The example in RFC 2617, section 3.5. The responses for its variants were computed with Python's hashlib.
const CHALLENGE = 'Digest realm="testrealm@host.com", nonce="dcd98b7102dd2f0e8b11d0f600bfb0c093"';
const REQUEST = {
  username: 'Mufasa',
  password: 'Circle Of Life',
  method: 'GET',
  uri: '/dir/index.html',
  count: 1,
  cnonce: '0a4f113b',
};

describe('digest authentication', () => {
  it.each([
    [
      'qop="auth,auth-int", opaque="a,b"',
      '"6629fae49393a05397450978507c4ef1", opaque="a,b", cnonce="0a4f113b", qop=auth, nc=00000001',
    ],
    ['stale=false', '"670fd8c2df070c60b045671b8b24ff02"'],
    [
      'qop="auth",algorithm="MD5-sess"',
      '"8e3825c57e897f5a0dec6c2d4e5059d0", cnonce="0a4f113b", algorithm=MD5-sess, qop=auth, nc=00000001',
    ],
  ])('answers a challenge with %s', (parameters, expected) => {
    const answer = answerChallenge(parseChallenge(`${CHALLENGE}, ${parameters}`)!, REQUEST);
    expect(answer.split('response=')[1]).toBe(expected);
  });

  it('skips challenges that it cannot answer', () => {
    const unsupported = 'Basic realm="a", Digest realm="b", nonce="1", algorithm=SHA-256, Digest realm="c"';
    expect(parseChallenge(unsupported)).toBeNull();
    expect(parseChallenge(`${unsupported}, ${CHALLENGE}`)?.realm).toBe('testrealm@host.com');
  });
});
