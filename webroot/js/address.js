// Behind a proxy, the dashboard may be below a path, such as /kafka. Modules write addresses without it: `/topics`.
// Links get it here, when they enter the document; only `fetch` and the like need `url()`.

/** Empty when the dashboard is at the top. */
export const base = new URL('..', import.meta.url).pathname.slice(0, -1);

/** An address of the dashboard as the browser needs it. */
export const url = address => address.startsWith('/') ? base + address : address;

const withoutBase = path => path.startsWith(`${base}/`) ? path.slice(base.length) : path;

/** The path of the open page within the dashboard. */
export const here = () => withoutBase(location.pathname);

/** Where a link of the document leads within the dashboard. */
export const target = link => withoutBase(link.getAttribute('href'));

const completed = new WeakMap();

function completeLinks() {
  for (const link of document.querySelectorAll('a[href^="/"]')) {
    if (completed.get(link) === link.getAttribute('href')) continue;
    completed.set(link, url(link.getAttribute('href')));
    link.setAttribute('href', completed.get(link));
  }
}

if (base) new MutationObserver(completeLinks).observe(document, { subtree: true, childList: true, attributeFilter: ['href'] });

// The browser reads the icon's relative address again whenever the page's address changes.
for (const icon of document.querySelectorAll('link[rel=icon]')) icon.setAttribute('href', url('/mark.svg'));
