export const stores = {
  title: 'Online stores',
  name: 'WooCommerce and Shopify',
  description: 'Paid orders arrive by themselves. Refunds, edits and cancellations are followed.',
  add: 'Connect a store',
  edit: 'Edit {{name}}',
  test: 'Test connection',
  connect: 'Connect',
  save: 'Save',
  poll: 'Check now',
  polled: 'Up to date.',
  failing: 'Not working since {{time}}: {{reason}}',
  due_one: 'Due 1 day after payment',
  due_other: 'Due {{count}} days after payment',
  kinds: { woocommerce: 'WooCommerce', shopify: 'Shopify (experimental)' },
  help: {
    woocommerce: 'In WooCommerce, make a key under Settings > Advanced > REST API.',
    shopify:
      'Not yet tried with a real store. In Shopify’s Dev Dashboard, make an app that may read orders, and install it.',
  },
  fields: {
    kind: 'Store',
    url: 'Address',
    woocommerce: { key: 'Consumer key', secret: 'Consumer secret' },
    shopify: { key: 'Client ID', secret: 'Client secret or access token' },
    replace: 'Enter a new address or new keys',
    leadDays: 'Days from payment to due date',
    writeBack: 'Add a private note or tag in the store when the parts are ready (needs a key that may write)',
  },
  earlier: {
    action: 'Choose earlier orders…',
    title: 'Orders that are already waiting',
    description: 'Tick those that PrintRaft should print. New orders arrive by themselves.',
    loading: 'Asking the store…',
    none: 'The connection works. No orders are waiting.',
    all: 'All {{number}} orders',
    dialog: 'Choose earlier orders',
    submit: 'Take over orders',
  },
  remove: {
    submit: 'Disconnect',
    title: 'Disconnect {{name}}?',
    description: 'Its keys are deleted. Its orders stay, but no longer follow the store.',
  },
  readyNote: 'PrintRaft: parts ready',
  tooManyOrders:
    'The store lists more than {{max}} orders at once, which is the limit. Complete the old ones there.',
  problems: {
    unauthorized: 'The store refused the key. Check it, and that it may read orders.',
    rejected:
      'Orders arrive, but the key may not write to the store. Allow that, or turn off notes and tags.',
    secretMissing: 'The key is no longer stored. Edit the store and enter it again.',
    notFound: 'There is no store at this address. In WordPress, permalinks must not be set to “Plain”.',
    badResponse: 'The store answered with an error or a web page, such as a login, instead of its orders.',
  },
  attention: {
    store: 'Connection to the store',
    earlier: 'Earlier orders',
    earlierOrders_one: '1 order was paid before you connected.',
    earlierOrders_other: '{{count}} orders were paid before you connected.',
    whichRefunded: 'Which one was refunded?',
    refundedUnits_one: 'The store has refunded 1 of these. None is started or shipped until you cancel it.',
    refundedUnits_other:
      'The store has refunded {{count}} of these. None is started or shipped until you cancel them.',
    cancelUnit: 'Cancel “{{text}}”',
    titles: {
      unreadable: 'Order cannot be read',
      otherStatus: 'Order has an unknown status',
      printed: 'Order changed after printing began',
      shipped: 'Shipped, but parts are missing',
      conflict: 'Order differs from the store',
    },
    details: {
      unreadable:
        '{{orders}}: look it up in the store, and correct it there or enter it by hand. The limit is 1,000 lines.',
      otherStatus: '{{orders}}: nothing is printed. Set it to “Processing” in the store if it should be.',
      printed:
        '{{orders}}: cancelled, refunded or reduced in the store. Parts not yet delivered go to stock.',
      shipped: '{{orders}}: completed in the store. Cancel it here if nothing more should be printed.',
      conflict:
        '{{orders}}: shipped, closed or edited here, so it could not follow the store. Compare the two.',
    },
  },
} as const;
