/** Onboarding: creating or joining a shop. */
export const onboarding = {
  title: 'Welcome to PrintRaft',
  noShop: 'This computer is not part of a shop yet.',
  explained:
    'A shop holds your team’s printers, filament and jobs. You can view and edit them from any workstation. With three workstations, the shop keeps running when one is off.',
  name: {
    label: 'Workstation name',
    hint: 'The name other computers see. You can change it later.',
    empty: 'Name must not be empty.',
    long: 'Name must be at most 80 characters.',
    controls: 'Name must not contain control characters.',
  },
  discovered: {
    title: 'Shops on this network',
    searching:
      'Searching… No shops found yet. If this is your first computer, create a shop below. Otherwise, check that PrintRaft is running on another workstation on the same network.',
    join: 'Join',
    joinShop: 'Join {{shop}}',
    more: '{{names}} and {{count}} more',
    from_one: '1 workstation found at {{host}}',
    from_other: '{{count}} workstations found, one at {{host}}',
  },
  create: {
    title: 'Create a new shop',
    label: 'Shop name',
    hint: 'Start an empty shop on this workstation. Others can join later.',
    placeholder: 'e.g. Northside Prints',
    submit: 'Create shop',
    empty: 'Shop name must not be empty.',
    long: 'Shop name must be at most 80 characters.',
    controls: 'Shop name must not contain control characters.',
  },
  others: 'Other ways to join',
  invitation: {
    label: 'Invitation',
    hint: 'To get one, open Shop > Add a workstation on a computer in the shop. You can paste the whole message.',
    submit: 'Use invitation',
    empty: 'Invitation must not be empty.',
    none: 'No invitation found in this text. Invitations start with "PR1-".',
    received: 'Invitation received. Choose "Use invitation" to join.',
    missingFromLink: 'The link does not contain an invitation. Invitations start with "PR1-".',
  },
  address: {
    label: 'Workstation address',
    hint: 'Shop not listed? Enter the IP address from its Computers page.',
    submit: 'Connect',
    invalid: 'Enter an address like 192.168.1.7 or cnc-pc:7100.',
  },
  joining: {
    title: 'Joining',
    same: 'Codes match',
    back: 'Back',
    cancel: 'Cancel',
    digits: 'Verification code {{digits}}',
    waiting: 'Waiting for approval on {{member}}.',
    compare:
      'Check that {{member}} shows the same code, then approve there and confirm here. If the codes differ, cancel: someone may be intercepting the connection.',
  },
  former: {
    title: 'No longer in the shop',
    shopContinues:
      'The shop continues without this workstation. Its local data is still here and will be archived when you start over.',
    ask: 'Start over…',
    startOver: 'Start over',
    description:
      'The old shop’s data will be moved to a separate folder. Nothing is deleted. You can then join a shop or create a new one.',
    submit: 'Archive and start over',
  },
} as const;
