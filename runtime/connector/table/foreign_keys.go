package table

import "nervix/runtime/connector"

// WarnOfForeignKey tells of a refusal by a foreign key. The warning stays, because no later row makes up for the refused one.
func WarnOfForeignKey(notices *connector.Notices, table, setting string) {
	notices.Warn("foreign keys", "a foreign key has refused a change of table '"+table+"'; emitters keep no order between tables, so a copy of several tables needs "+
		setting+" in its client")
}
