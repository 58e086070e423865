# Completion for gofka, and the command itself unless it is on the PATH. 'gofka completion --help' says how to load it.

if not command -q gofka
  function gofka
    set -l call @SCRIPT@
    test -n "$call"; or set call java -Dgofka.command=gofka -jar @JAR@
    $call $argv
  end
end

function _gofka_commands
  switch $argv[1]
@COMMANDS@  end
end

function _gofka_options
  switch $argv[1]
@OPTIONS@  end
end

function _gofka_arguments
  switch $argv[1]
@ARGUMENTS@  end
end

function _gofka_value
  switch $argv[1]
@VALUES@    case '*'; return 1
  end
  return 0
end

# The names of this kind. The cluster that the line names is asked once in half a minute.
function _gofka_names -a kind
  if test $kind = profiles
    gofka profiles --names 2>/dev/null </dev/null
    return
  end
  set -l line (commandline -p | string join ' ')
  set -l call $kind --names --timeout 3
  set -l found (string match -r -- ' (?:-b[= ]*|--bootstrap(?:-server)?[= ]+)([^ ]+)' $line); and set -a call --bootstrap $found[2]
  for option in @CONNECTION@
    set found (string match -r -- "--$option""[= ]+([^ ]+)" $line); and set -a call --$option (string replace -r -- '^~' $HOME $found[2])
  end
  string match -q -- '* --tls *' $line; and set -a call --tls
  set -l question "$call $GOFKA_PROFILE $GOFKA_BOOTSTRAP"
  if test "$question" != "$_gofka_asked"; or test (math (date +%s) - $_gofka_asked_at) -gt 30
    set -g _gofka_found (gofka $call 2>/dev/null </dev/null)
    set -g _gofka_asked $question
    set -g _gofka_asked_at (date +%s)
  end
  string join -- \n $_gofka_found
end

function _gofka
  set -l before (commandline -opc)
  set -l current (commandline -ct)
  set -l called ''
  for word in $before[2..-1]
    contains -- $word (_gofka_commands $called); and set called "$called $word"
  end
  set -l words
  if set words (_gofka_value "$called $before[-1]")
  else if string match -q -- '-*' "$current"
    set words (_gofka_options $called)
  else if string match -q -- ' configs*' $called; and contains -- $before[-1] topic group
    set words "@$before[-1]s"
  else
    set words (_gofka_commands $called) (_gofka_arguments $called)
  end
  for word in $words
    switch $word
      case @files; __fish_complete_path "$current"
      case '@*'; _gofka_names (string sub -s 2 -- $word)
      case '*'; string join -- \n $word
    end
  end
end

complete -c gofka -e
complete -c gofka -f -a '(_gofka)'
