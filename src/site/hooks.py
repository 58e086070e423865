"""Makes a self-contained site from pages that are written for GitHub.

The README becomes the first page. Each file outside docs/ that a page links to becomes a page, too.
A link to the source of a public Java type or package leads to its Javadoc instead.
A link to a missing file stays as it is, so that MkDocs reports it.
"""

import posixpath
import re
from pathlib import Path

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, InclusionLevel

ROOT = Path(__file__).resolve().parents[2]
JAVADOC = ROOT / "target/reports/apidocs"
TOP_PAGES = {"README.md": "index.md", "CHANGELOG.md": "changelog.md", "CONTRIBUTING.md": "contributing.md"}
ASSETS = {
    "assets/site.css": "src/site/site.css",
    "assets/mark.svg": "webroot/mark.svg",
    "assets/iframe-worker.js": "target/programs/site-search/node_modules/iframe-worker/shim/index.js",
}
CODE_OR_LINK = re.compile(r"^```.*?^```$|`[^`\n]+`|\]\((?P<file>[^)#:\s]+)(?P<anchor>#[^)\s]*)?\)", re.M | re.S)
LOADED_FROM_OTHER_HOST = re.compile(r'<(?:script|img|link)\b[^>]*\b(?:src|href)="((?:https?:)?//[^"]+)')


def address(path):
    """Where a file of the repository is in the site."""
    if path.startswith("docs/"):
        return path.removeprefix("docs/")
    # Servers hide folders such as .ci.
    return TOP_PAGES.get(path) or f"source/{path.lstrip('.').removesuffix('.md')}.md"


def javadoc(path):
    """Where the Javadoc of a source file is in the site; None if the file has no Javadoc."""
    source = re.fullmatch(r"src/main/java/(.+)\.java", path)
    page = source and f"{source[1].replace('package-info', 'package-summary')}.html"
    return f"javadoc/{page}" if page and (JAVADOC / page).exists() else None


def markdown(path):
    """A page as it is, a folder as a list, and any other file as code."""
    file = ROOT / path
    if file.suffix == ".md":
        return file.read_text("utf-8")
    head = f"---\nsearch: {{exclude: true}}\n---\n# {file.name}\n\n`{path}`\n\n"
    if file.is_dir():
        return head + "".join(f"- [{each.name}]({file.name}/{each.name})\n" for each in sorted(file.iterdir()))
    return f"{head}```{file.suffix[1:] or 'text'}\n{file.read_text('utf-8')}\n```\n"


def with_site_links(path, linked):
    """The page for a file. Appends the files outside docs/ that it links to."""

    def replace(match):
        if not match["file"]:
            return match[0]
        target = posixpath.normpath(posixpath.join(posixpath.dirname(path), match["file"]))
        if target.startswith(("..", "/")) or not (ROOT / target).exists():
            return match[0]
        if (ROOT / target / "README.md").exists():
            target += "/README.md"
        reference = javadoc(target)
        if not reference and not target.startswith("docs/") and target not in linked:
            linked.append(target)
        relative = posixpath.relpath(reference or address(target), posixpath.dirname(address(path)) or ".")
        return f"]({relative}{match['anchor'] or ''})"

    return CODE_OR_LINK.sub(replace, markdown(path))


def with_guide_links(file):
    """A page of the Javadoc, with a link for each guide that it names. The Javadoc's jar has no guides to link to."""
    top = "../" * len(file.relative_to(JAVADOC).parts)
    return re.sub(r"<code>docs/([\w-]+)\.md</code>", rf'<a href="{top}\1.html">\g<0></a>', file.read_text("utf-8"))


def on_files(files, config):
    linked = list(TOP_PAGES)
    for page in files.documentation_pages():
        page.content_string = with_site_links(f"docs/{page.src_uri}", linked)
    for path in linked:  # The list grows during the loop.
        content = with_site_links(path, linked)
        files.append(File.generated(config, address(path), content=content, inclusion=InclusionLevel.NOT_IN_NAV))
    for name, path in ASSETS.items():
        files.append(File.generated(config, name, abs_src_path=str(ROOT / path)))
    for file in JAVADOC.rglob("*"):
        if file.is_file():
            # Javadoc's licence files are Markdown, but no pages.
            name = re.sub(r"\.md$", ".txt", file.relative_to(JAVADOC).as_posix())
            if file.name == "package-summary.html":
                files.append(File.generated(config, f"javadoc/{name}", content=with_guide_links(file)))
            else:
                files.append(File.generated(config, f"javadoc/{name}", abs_src_path=str(file)))
    return files


def on_page_content(html, **_):
    """GitHub removes the backslash before a bar in a table's code; Python-Markdown doesn't."""
    return re.sub(r"<td.*?</td>", lambda cell: cell[0].replace("\\|", "|"), html)


def on_post_page(html, page, **_):
    if loaded := LOADED_FROM_OTHER_HOST.search(html):
        raise PluginError(f"{page.file.src_uri} loads {loaded[1]}, but the site must work without a network.")
    return html
